# Makes sure before each prompt that kubectl, helm, docker and etcdctl are Drydock's, even if a profile has changed them.
status is-interactive; and set -q DRYDOCK_BIN; or return

function __drydock_prompt --on-event fish_prompt
    for name in kubectl helm docker docker-compose etcdctl
        functions -q $name; and functions -e $name
    end
    test "$PATH[1]" = "$DRYDOCK_BIN"; or set -gx PATH $DRYDOCK_BIN $PATH
    # For an etcdctl that is started by its path. The lab may have other members by now.
    test -r "$DRYDOCK_LAB/etcd-endpoints"; and read -gx ETCDCTL_ENDPOINTS <"$DRYDOCK_LAB/etcd-endpoints"
    if set -q DRYDOCK_READY
        set -gx KUBECONFIG $DRYDOCK_KUBECONFIG
        # a profile may have changed these; curl would then use the proxy for localhost
        for name in NO_PROXY no_proxy
            string match -q '*,localhost,*' ",$$name,"; or set -gx $name "$$name,localhost,127.0.0.1"
        end
        # Names a lab that is not the user's. The user's prompt runs first, because it may show $status.
        if test -n "$DRYDOCK_LAB_LABEL"; and functions -c fish_prompt __drydock_users_prompt
            function fish_prompt
                set -l lines (__drydock_users_prompt)
                printf '%s ' $DRYDOCK_LAB_LABEL
                string join \n -- $lines
            end
        end
        true >$DRYDOCK_READY
        set -e DRYDOCK_READY
    end
end
