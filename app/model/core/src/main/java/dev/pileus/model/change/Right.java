package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// What a client must be allowed to do with a subject. Actions, drags and plans all ask here.
///
/// A subject with an empty name or project stands for any. Members, groups and warnings are parts
/// of the server, so every change of them needs [#ADMINISTER].
public enum Right {
    NONE(""),
    /// Changes the server, whatever the subject.
    ADMINISTER("can_edit"),
    CREATE("can_create"),
    EDIT("can_edit"),
    DELETE("can_delete"),
    POWER("can_update_state"),
    SNAPSHOTS("can_manage_snapshots"),
    BACKUPS("can_manage_backups"),
    CONSOLE("can_access_console"),
    EXEC("can_exec"),
    FILES("can_access_files"),
    ADD_ALIAS("can_create"),
    REMOVE_ALIAS("can_delete");

    final String entitlement;

    Right(String entitlement) {
        this.entitlement = entitlement;
    }

    /// Returns why this client lacks the right on a subject, or on one of several; empty if it has
    /// the right or if that is unknown.
    public Optional<Remark> refusal(Subject subject, ClusterImage image) {
        var view = IdentityView.in(image);
        boolean restricted = image.isRestricted();
        if (this == NONE || (view.grants().isEmpty() && !restricted)) {
            return Optional.empty();
        }
        return subject.all().stream()
                .flatMap(one -> RequiredEntitlement.of(this, one).stream())
                .flatMap(required -> refusal(required, view, restricted).stream())
                .findFirst();
    }

    private static Optional<Remark> refusal(
            RequiredEntitlement required, IdentityView view, boolean restricted) {
        if (view.extent() == IdentityView.Extent.BY_CERTIFICATE) {
            return required.isClusterWide()
                    ? remark(Phrase.of("plan.forbidden"), "plan.forbidden.detail")
                    : Optional.empty();
        }
        if (view.grants().filter(all -> all.stream().noneMatch(required::isMetBy)).isPresent()) {
            return remark(required.lack(), "plan.rights.detail");
        }
        return restricted && required.needsCompleteView()
                ? remark(Phrase.of("plan.rights.partial"), "plan.rights.partial.detail")
                : Optional.empty();
    }

    private static Optional<Remark> remark(Phrase headline, String detail) {
        return Optional.of(new Remark(Tone.DANGER, headline, Phrase.of(detail)));
    }
}
