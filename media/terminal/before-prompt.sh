# Makes sure that kubectl, helm, docker and etcdctl are Drydock's, even if a profile has changed them. Bash and zsh run
# this before each prompt, other shells when they start.
__drydock_status=$?
unalias kubectl helm docker docker-compose etcdctl 2>/dev/null
unset -f kubectl helm docker etcdctl 2>/dev/null
[ -z "${BASH_VERSION:-}${ZSH_VERSION:-}" ] || unset -f docker-compose 2>/dev/null # other shells refuse this name
if [ -n "${DRYDOCK_READY:-}" ]; then # the first prompt of this terminal
  export KUBECONFIG="$DRYDOCK_KUBECONFIG"
  # a profile may have changed these; curl would then use the proxy for localhost
  case ,${NO_PROXY:-}, in *,localhost,*) ;; *) export NO_PROXY="${NO_PROXY:+$NO_PROXY,}localhost,127.0.0.1" ;; esac
  case ,${no_proxy:-}, in *,localhost,*) ;; *) export no_proxy="${no_proxy:+$no_proxy,}localhost,127.0.0.1" ;; esac
  if [ "${ZDOTDIR:-}" = "$DRYDOCK_BIN/zsh" ]; then # zsh has restored it already; other shells do it here
    if [ -n "${DRYDOCK_ZDOTDIR:-}" ]; then ZDOTDIR=$DRYDOCK_ZDOTDIR; else unset ZDOTDIR; fi
  fi
  case ${OSTYPE:-} in msys* | cygwin*) DRYDOCK_BIN=$(cygpath -u "$DRYDOCK_BIN") ;; esac
fi
# For an etcdctl that is started by its path. The lab may have other members by now.
[ ! -r "$DRYDOCK_LAB/etcd-endpoints" ] || read -r ETCDCTL_ENDPOINTS <"$DRYDOCK_LAB/etcd-endpoints" || :
export ETCDCTL_ENDPOINTS
# Names a lab that is not the user's. A theme may set the prompt anew each time.
[ -z "${DRYDOCK_LAB_LABEL:-}" ] || case ${PS1:-} in *"$DRYDOCK_LAB_LABEL"*) ;; *) PS1="$DRYDOCK_LAB_LABEL ${PS1:-}" ;; esac
case $PATH in "$DRYDOCK_BIN":*) ;; *) PATH=$DRYDOCK_BIN:$PATH ;; esac
if [ -n "${DRYDOCK_READY:-}" ]; then
  if [ -n "${ZSH_VERSION:-}" ]; then
    . "$DRYDOCK_BIN/zsh/completion.zsh"
  elif [ -n "${BASH_VERSION:-}" ]; then
    . "$DRYDOCK_BIN/completion.bash"
  fi
  : >"$DRYDOCK_READY"
  unset DRYDOCK_READY
fi
return $__drydock_status
