package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// What the user has seen of a plan and agreed to. It does not cover a plan that has an
/// acknowledgement, or a caution of other than neutral tone, beyond those recorded here.
///
/// @param reviewed whether the user has seen a plan
/// @param cautions the cautions that it showed
/// @param acknowledgement the statement that the user has ticked
/// @param production whether the user has confirmed that a production cluster is meant
/// @param reason why the user does it, for other consoles to show; may be empty
/// @param basis the state of the cluster from which the plan was computed; empty if not known
public record Consent(
        boolean reviewed,
        List<Remark> cautions,
        Optional<Phrase> acknowledgement,
        boolean production,
        String reason,
        ClusterImage basis) {

    public static final int LONGEST_REASON = 200;

    /// The consent to a change that the user has asked for without seeing its plan.
    public static final Consent NONE = new Consent(false, List.of(), Optional.empty(), false, "");

    public Consent {
        cautions = List.copyOf(cautions);
    }

    public Consent(
            boolean reviewed,
            List<Remark> cautions,
            Optional<Phrase> acknowledgement,
            boolean production,
            String reason) {
        this(reviewed, cautions, acknowledgement, production, reason, ClusterImage.nothing());
    }

    /// Returns the consent of a user who has read the plan and ticked its acknowledgement.
    public static Consent to(PlannedChange plan) {
        return new Consent(true, plan.cautions(), plan.acknowledgement(), false, "");
    }

    /// Returns a copy in which the user has also confirmed that a production cluster may be
    /// changed.
    public Consent onProduction() {
        return new Consent(reviewed, cautions, acknowledgement, true, reason, basis);
    }

    /// Returns a copy with a reason, as one line of at most [#LONGEST_REASON] characters.
    public Consent because(String text) {
        var line = text.replaceAll("[\\p{Cc}\\s]+", " ").strip();
        if (line.length() > LONGEST_REASON) {
            throw new IllegalArgumentException("The reason is too long");
        }
        return new Consent(reviewed, cautions, acknowledgement, production, line, basis);
    }

    /// Returns a copy that lapses if other work has changed the plan's [Premises] since this state.
    public Consent basedOn(ClusterImage image) {
        return new Consent(reviewed, cautions, acknowledgement, production, reason, image);
    }
}
