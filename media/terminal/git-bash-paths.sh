# kubectl, helm, docker and etcdctl read this in Git Bash. It changes their arguments.
# Git Bash would change /bin/sh to C:/Program Files/Git/bin/sh. Only paths such as /c/Users belong to this machine.
export MSYS2_ARG_CONV_EXCL='*'
inside=
for word; do
  shift
  [ "$word" != -- ] || inside=yes # the rest is for a container
  before=${word%%/*}
  case $inside$word in
    /[a-zA-Z]/* | --*=/[a-zA-Z]/*)
      path=${word#"$before"/}
      word=$before${path%%/*}:/${path#*/}
      ;;
  esac
  set -- "$@" "$word"
done
