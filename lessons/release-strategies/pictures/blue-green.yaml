grid: |
  shop  shop   preview
  blue  green  green
widths: [5, 1, 4]
boxes:
  shop: { kind: Service, name: shop, note: "selector: slot=blue" }
  preview: { kind: Service, name: shop-preview, note: "selector: slot=green" }
  blue: { kind: Deployment, name: shop-blue, note: { en: "2 pods of v1", ko: "v1 파드 2개" }, state: active }
  green: { kind: Deployment, name: shop-green, note: { en: "2 pods of v2", ko: "v2 파드 2개" } }
frames:
  - caption:
      en: "Users reach blue, while you test green through a second Service."
      ko: "사용자가 블루를 쓰는 동안 별도의 서비스로 그린을 테스트합니다."
    arrows: [{ from: shop, to: blue, label: { en: "users", ko: "사용자" } }, { from: preview, to: green, label: { en: "tests", ko: "테스트" } }]
  - caption:
      en: "One change of the selector sends users to green. Blue stands by."
      ko: "셀렉터만 바꾸면 트래픽이 그린으로 갑니다. 블루는 대기합니다."
    set: { shop: { note: "selector: slot=green" }, blue: { state: normal }, green: { state: active } }
    arrows: [{ from: shop, to: green, label: { en: "users", ko: "사용자" } }]
  - caption:
      en: "If green misbehaves, you switch back. No pod has to start."
      ko: "그린에 문제가 있으면 되돌립니다. 파드를 새로 띄울 필요가 없습니다."
    set: { shop: { note: "selector: slot=blue" }, blue: { state: active }, green: { state: error } }
    arrows: [{ from: shop, to: blue, label: { en: "users", ko: "사용자" } }]
