package dev.pileus.desktop.networks;

import dev.pileus.api.Network;
import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.ResourceLists;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.animation.PauseTransition;
import javafx.util.Duration;

/// Keeps a [NetworkSheet] current. It surveys the network after each pause, and at once when its
/// keys, its items, the target of a port, an ACL or the connection change.
final class NetworkPolling {
    private final ClusterContext context;
    private final Subject subject;
    private final Lifetime shown;
    private final PauseTransition pause = new PauseTransition(Duration.seconds(5));
    private final LatestTask<Input, Result> surveys;
    private Predicate<ClusterImage> outdatedBy = _ -> false;

    private record Input(Network network, ClusterImage image) {}

    private record Result(
            NetworkSheet sheet, long pauseMillis, Predicate<ClusterImage> outdatedBy) {}

    NetworkPolling(
            ClusterContext context,
            Subject subject,
            Function<NetworkSurvey, NetworkSheet> sheet,
            Consumer<NetworkSheet> show,
            Lifetime shown) {
        this.context = context;
        this.subject = subject;
        this.shown = shown;
        surveys =
                new LatestTask<>(
                        context.tasks(),
                        "survey a network",
                        shown,
                        input -> {
                            var survey =
                                    NetworkSurvey.read(
                                            context.server(), input.network(), input.image());
                            return new Result(
                                    sheet.apply(survey),
                                    survey.pause().toMillis(),
                                    survey.outdatedBy());
                        },
                        result -> {
                            show.accept(result.sheet());
                            pause.setDuration(Duration.millis((double) result.pauseMillis()));
                            pause.playFromStart();
                            outdatedBy = result.outdatedBy();
                            surveyIfOutdated(context.image());
                        },
                        failure -> {
                            show.accept(
                                    new NetworkSheet(
                                            List.of(),
                                            List.of(),
                                            List.of(),
                                            List.of(ErrorTexts.of(failure))));
                            pause.playFromStart();
                        });
    }

    void start() {
        pause.setOnFinished(_ -> survey());
        shown.atEnd(pause::stop);
        shown.follow(context.cluster().image().map(this::causes), _ -> survey());
        shown.follow(context.cluster().image(), this::surveyIfOutdated);
    }

    private void surveyIfOutdated(ClusterImage image) {
        if (outdatedBy.test(image)) {
            survey();
        }
    }

    private List<Object> causes(ClusterImage image) {
        return List.of(
                image.link().getClass(),
                ResourceKinds.NETWORK.find(subject, image).map(Network::config),
                image.observations().get(ResourceLists.class));
    }

    private void survey() {
        pause.stop();
        outdatedBy = _ -> false;
        var image = context.image();
        ResourceKinds.NETWORK
                .find(subject, image)
                .ifPresent(network -> surveys.take(new Input(network, image)));
    }
}
