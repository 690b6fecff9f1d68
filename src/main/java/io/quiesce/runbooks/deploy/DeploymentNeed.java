package io.quiesce.runbooks.deploy;

import java.util.Optional;

/** Decides whether a runbook in a folder is deployed. An unchanged folder never overrides a newer version. */
enum DeploymentNeed {
    DEPLOY,

    /** Deploy unless the last deployment from this source has the same files. It has no stored digests. */
    DEPLOY_UNLESS_SAME,

    LEAVE;

    /** The origin of the version that people would start now. */
    enum Active {
        NONE,
        THIS_DOOR,
        ANOTHER
    }

    /** @param before the digests of the last deployment from this source; empty if none are stored */
    static DeploymentNeed of(DeploymentSource source, Digests now, Optional<Digests> before, Active active) {
        if (before.isEmpty()) {
            return source == DeploymentSource.SHIPPED ? DEPLOY_UNLESS_SAME : DEPLOY;
        }
        if (active == Active.NONE || !before.get().files().equals(now.files())) {
            return DEPLOY;
        }
        // a change only in the inventory or in files from elsewhere must not override another deployment
        return active == Active.ANOTHER || before.get().content().equals(now.content()) ? LEAVE : DEPLOY;
    }
}
