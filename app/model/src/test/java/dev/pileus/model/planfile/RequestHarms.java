package dev.pileus.model.planfile;

import dev.pileus.model.text.Language;
import java.util.List;
import java.util.stream.Stream;

/// The worst that each of the [RequestSamples] does to users. A new sample needs an entry.
final class RequestHarms {
    private static final String DECISIONS =
            """
            LOSS copy-rebuild definition-delete-image definition-delete-storage-pool
            LOSS instance-delete instance-delete-snapshot instance-revert member-remove prune
            LOSS replace volume-batch volume-delete volume-delete-snapshot volume-revert
            CHANGE put-back
            OUTAGE access-revoke-client cluster-replace-certificate config-of-instance
            OUTAGE instance-change-power-freeze instance-change-power-stop member-evacuate-stop
            OUTAGE certificate config-of-profile
            CHANGE balance copy-to-pool
            INTERRUPTION copy-to-project instance-change-power-restart
            INTERRUPTION instance-move join member-evacuate member-restore transfer
            NONE access-issue-token access-restrict-client access-revoke-trust-token apart
            NONE archive-export archive-import-instance archive-import-volume backup backup-proof
            NONE cluster-form cluster-revoke-token config-of-image config-of-member
            NONE config-of-network config-of-pool config-of-project
            NONE copy-from-snapshot copy-publish definition-create-profile
            NONE definition-create-project definition-define-network definition-define-pool
            NONE definition-delete-network definition-delete-profile definition-delete-project
            NONE field-edit group-create group-delete group-edit image-add-alias image-copy
            NONE image-download image-remove-alias image-upload instance-change-power-start
            NONE instance-change-power-unfreeze instance-create instance-rename instance-snapshot
            NONE iso-eject iso-upload member-add-to-group member-edit member-set-domain
            NONE resource-create resource-delete resource-edit restore schedule settings
            NONE settings-healing tags volume-attach volume-copy volume-create volume-detach
            NONE volume-move volume-resize volume-snapshot volume-transfer
            NONE warning-acknowledge warning-delete
            """;

    /// A harm, with the words for it in the first sentence of a headline.
    enum Harm {
        LOSS("lost", "失われ"),
        CHANGE("Data of", "のデータが変わ"),
        OUTAGE("down", "止ま"),
        INTERRUPTION("interrupted", "中断"),
        NONE("", "");

        private final String english;
        private final String japanese;

        Harm(String english, String japanese) {
            this.english = english;
            this.japanese = japanese;
        }

        static Harm namedBy(String headline, Language language) {
            var first = headline.split("[.。]", 2)[0];
            return Stream.of(values())
                    .filter(harm ->
                            first.contains(
                                    language == Language.ENGLISH ? harm.english : harm.japanese))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private RequestHarms() {}

    static Harm of(String sample) {
        return DECISIONS
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(words -> words.contains(sample))
                .map(words -> Harm.valueOf(words.getFirst()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("Add " + sample + " to RequestHarms"));
    }
}
