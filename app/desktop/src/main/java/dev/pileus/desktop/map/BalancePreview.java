package dev.pileus.desktop.map;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.balance.BalanceLimits;
import dev.pileus.model.balance.BalanceProposal;
import dev.pileus.model.balance.Balancer;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// Computes the moves that would balance the cluster, and holds them while their facts last. FX
/// thread only.
final class BalancePreview {
    /// The share of a member's memory by which its use may drift before a proposal is dropped.
    private static final double DRIFT = 0.05;

    private static final Phrase NOTHING = Phrase.verbatim("");

    private final ObservableValue<ClusterImage> image;
    private final Tasks tasks;
    private final MapView.MemoryMeter meter;
    private final Consumer<PlanRequest> planner;
    private final Lifetime lifetime;
    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(new State(Phase.NONE, NOTHING, NOTHING, DrawnMoves.NONE));
    private BalanceLimits limits = BalanceLimits.DEFAULT;
    private Tasks.@Nullable TaskHandle computing;
    private @Nullable ClusterImage basis;
    private @Nullable BalanceProposal proposal;
    private boolean reviewed;

    enum Phase {
        NONE,
        COMPUTING,
        PROPOSED,
        /// The computation has failed, or its facts have changed.
        DROPPED
    }

    /// What the map and its bar show.
    record State(Phase phase, Phrase headline, Phrase detail, DrawnMoves moves) {}

    BalancePreview(
            ObservableValue<ClusterImage> image,
            Tasks tasks,
            MapView.MemoryMeter meter,
            Consumer<PlanRequest> planner,
            Lifetime lifetime) {
        this.image = image;
        this.tasks = tasks;
        this.meter = meter;
        this.planner = planner;
        this.lifetime = lifetime;
        lifetime.follow(image, this::check);
    }

    ObservableValue<State> state() {
        return state;
    }

    BalanceLimits limits() {
        return limits;
    }

    void limit(BalanceLimits newLimits) {
        limits = newLimits;
        propose();
    }

    /// Replaces the proposal with one for the current state of the cluster.
    void propose() {
        reset(Phase.COMPUTING, Phrase.of("map.balance.computing"), NOTHING);
        var facts = image.getValue();
        var asked = limits;
        basis = facts;
        computing =
                tasks.start(
                        "balance",
                        lifetime,
                        () -> Balancer.propose(meter.measure(facts), asked),
                        found -> {
                            proposal = found;
                            state.set(
                                    new State(
                                            Phase.PROPOSED,
                                            found.headline(),
                                            found.detail(),
                                            DrawnMoves.of(found)));
                        },
                        failure ->
                                reset(
                                        Phase.DROPPED,
                                        Phrase.of("map.balance.failed"),
                                        ErrorTexts.of(failure)));
    }

    /// Opens the plan for exactly the drawn moves.
    void review() {
        if (proposal != null) {
            reviewed = true;
            planner.accept(proposal.request());
        }
    }

    void discard() {
        reset(Phase.NONE, NOTHING, NOTHING);
    }

    private void check(ClusterImage now) {
        if (basis == null || agree(basis, now)) {
            return;
        }
        if (reviewed) {
            discard(); // usually the plan's own moves have begun
        } else {
            reset(Phase.DROPPED, Phrase.of("map.balance.outdated"), NOTHING);
        }
    }

    private void reset(Phase phase, Phrase headline, Phrase detail) {
        if (computing != null) {
            computing.cancel();
        }
        basis = null;
        proposal = null;
        reviewed = false;
        state.set(new State(phase, headline, detail, DrawnMoves.NONE));
    }

    /// Returns whether two states of the cluster are alike in what a proposal rests on.
    private static boolean agree(ClusterImage then, ClusterImage now) {
        return then.instances().equals(now.instances())
                && then.pending().equals(now.pending())
                && then.definitions().projects().equals(now.definitions().projects())
                && then.members().size() == now.members().size()
                && IntStream.range(0, now.members().size())
                        .allMatch(i -> agree(then.members().get(i), now.members().get(i)));
    }

    private static boolean agree(MemberImage then, MemberImage now) {
        return standing(then).equals(standing(now)) && Math.abs(used(then) - used(now)) <= DRIFT;
    }

    private static List<Object> standing(MemberImage image) {
        var member = image.member();
        return List.of(
                image.name(),
                image.answers(),
                member.status(),
                member.failureDomain(),
                member.groups(),
                member.config());
    }

    private static double used(MemberImage member) {
        return member.load().map(MemberLoad::memoryShare).orElse(-1.0);
    }
}
