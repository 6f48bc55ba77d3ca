package dev.pileus.model.planfile;

import java.util.Set;

/// Tells the format of a plan file from its request. The formats differ only in the requests that
/// they hold, and a file gets the oldest that fits, so that earlier releases can read it.
final class FormatVersions {
    static final int NEWEST = 2;

    /// The names of the requests of format 1. A new request is never added.
    private static final Set<String> FIRST =
            Set.of(
                    """
                    access.issue-token access.revoke-trust-token access.restrict-client
                    access.revoke-client archive.export archive.import-instance
                    archive.import-volume cluster.form cluster.revoke-token config.of-member
                    config.of-instance config.of-pool config.of-network config.of-profile
                    config.of-project config.of-image definition.define
                    definition.create-profile definition.create-project definition.delete
                    group.create group.edit group.delete image.upload image.download image.copy
                    image.add-alias image.remove-alias instance.create instance.change-power
                    instance.delete instance.move instance.rename instance.snapshot
                    instance.revert instance.delete-snapshot member.evacuate member.restore
                    member.remove member.edit member.set-domain member.add-to-group schedule
                    settings volume.create volume.attach volume.detach volume.resize
                    volume.snapshot volume.revert volume.delete-snapshot volume.copy volume.move
                    volume.delete volume.batch warning
                    """
                            .split("\\s+"));

    private FormatVersions() {}

    /// Returns the format of the files that hold a request of this name.
    static int of(String request) {
        return FIRST.contains(request) ? 1 : NEWEST;
    }
}
