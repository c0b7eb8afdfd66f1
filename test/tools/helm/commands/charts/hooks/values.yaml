exit: 0
events: [post-install, post-upgrade, pre-rollback, post-rollback, pre-delete, post-delete]
