# Twelve healthy apps, whose variables name each other.
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway}
spec:
  selector: {matchLabels: {app: gateway}}
  template:
    metadata: {labels: {app: gateway}}
    spec:
      containers:
        - name: app
          image: nginx
          env:
            - {name: STOREFRONT_URL, value: "http://storefront"}
---
apiVersion: v1
kind: Service
metadata: {name: gateway}
spec: {type: LoadBalancer, selector: {app: gateway}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront}
spec:
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      containers:
        - name: app
          image: nginx
          env:
            - {name: CATALOGUE_URL, value: "http://catalogue"}
            - {name: BASKET_URL, value: "http://basket"}
            - {name: CHECKOUT_URL, value: "http://checkout"}
            - {name: SUGGESTIONS_URL, value: "http://suggestions"}
            - {name: CURRENCY_RATES_URL, value: "http://currency-rates"}
            - {name: BANNERS_URL, value: "http://banners"}
            - {name: SHIPPING_QUOTES_URL, value: "http://shipping-quotes"}
---
apiVersion: v1
kind: Service
metadata: {name: storefront}
spec: {selector: {app: storefront}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout}
spec:
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec:
      containers:
        - name: app
          image: nginx
          env:
            - {name: BASKET_URL, value: "http://basket"}
            - {name: CATALOGUE_URL, value: "http://catalogue"}
            - {name: CURRENCY_RATES_URL, value: "http://currency-rates"}
            - {name: PAYMENTS_URL, value: "http://payments"}
            - {name: SHIPPING_QUOTES_URL, value: "http://shipping-quotes"}
            - {name: ORDER_MAILER_URL, value: "http://order-mailer"}
---
apiVersion: v1
kind: Service
metadata: {name: checkout}
spec: {selector: {app: checkout}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: suggestions}
spec:
  selector: {matchLabels: {app: suggestions}}
  template:
    metadata: {labels: {app: suggestions}}
    spec:
      containers:
        - name: app
          image: nginx
          env:
            - {name: CATALOGUE_URL, value: "http://catalogue"}
---
apiVersion: v1
kind: Service
metadata: {name: suggestions}
spec: {selector: {app: suggestions}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: basket}
spec:
  selector: {matchLabels: {app: basket}}
  template:
    metadata: {labels: {app: basket}}
    spec:
      containers:
        - name: app
          image: nginx
          env:
            - {name: BASKET_CACHE_URL, value: "http://basket-cache"}
---
apiVersion: v1
kind: Service
metadata: {name: basket}
spec: {selector: {app: basket}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue}
spec:
  selector: {matchLabels: {app: catalogue}}
  template:
    metadata: {labels: {app: catalogue}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: catalogue}
spec: {selector: {app: catalogue}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: currency-rates}
spec:
  selector: {matchLabels: {app: currency-rates}}
  template:
    metadata: {labels: {app: currency-rates}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: currency-rates}
spec: {selector: {app: currency-rates}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: banners}
spec:
  selector: {matchLabels: {app: banners}}
  template:
    metadata: {labels: {app: banners}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: banners}
spec: {selector: {app: banners}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shipping-quotes}
spec:
  selector: {matchLabels: {app: shipping-quotes}}
  template:
    metadata: {labels: {app: shipping-quotes}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: shipping-quotes}
spec: {selector: {app: shipping-quotes}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payments}
spec:
  selector: {matchLabels: {app: payments}}
  template:
    metadata: {labels: {app: payments}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: payments}
spec: {selector: {app: payments}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: order-mailer}
spec:
  selector: {matchLabels: {app: order-mailer}}
  template:
    metadata: {labels: {app: order-mailer}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: order-mailer}
spec: {selector: {app: order-mailer}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: basket-cache}
spec:
  selector: {matchLabels: {app: basket-cache}}
  template:
    metadata: {labels: {app: basket-cache}}
    spec:
      containers:
        - name: app
          image: nginx
---
apiVersion: v1
kind: Service
metadata: {name: basket-cache}
spec: {selector: {app: basket-cache}, ports: [{port: 80}]}
