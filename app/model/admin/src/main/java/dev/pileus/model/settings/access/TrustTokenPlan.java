package dev.pileus.model.settings.access;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The plan that issues a trust token. The token then appears among the [OpenToken]s; the plan's
/// outcome never contains it.
///
/// @param validity how long the token will be valid
public record TrustTokenPlan(
        String name,
        ClientScope scope,
        Phrase validity,
        List<Remark> cautions,
        List<Remark> obstacles,
        StockCommands commands)
        implements StepPlan {

    public TrustTokenPlan {
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    public static TrustTokenPlan of(
            ClusterImage image, String name, ClientScope scope, StockCommands commands) {
        var obstacles = new ArrayList<>(scope.obstacles(image));
        checkName(image, name).ifPresent(why -> obstacles.add(new Remark(Tone.DANGER, why)));
        if (scope.restricted() && scope.projects().isEmpty()) {
            obstacles.add(Remark.danger("access.chooseProject"));
        }
        if (image.server().environment().addresses().isEmpty()) {
            obstacles.add(AccessTexts.remark(Tone.DANGER, "notListening"));
        }
        var cautions =
                Stream.concat(
                        scope.cautions(image).stream(),
                        new SettingRisks(image, List.of()).tokens().stream());
        return new TrustTokenPlan(
                name, scope, validity(image), cautions.toList(), obstacles, commands);
    }

    /// Returns the validation error for a new token's name, if any. `incus` and `lxc` revoke a
    /// token by its name, so it must be unique and must not contain a colon, which ends the name of
    /// a remote.
    public static Optional<Phrase> checkName(ClusterImage image, String name) {
        if (name.isBlank()
                || name.chars().anyMatch(one -> one == ':' || Character.isISOControl(one))) {
            return Optional.of(Phrase.of("access.name.bad"));
        }
        return OpenToken.in(image).stream().anyMatch(token -> token.name().equals(name))
                ? Optional.of(Phrase.of("access.name.taken", name))
                : Optional.empty();
    }

    /// Returns how long a token that is issued now is valid.
    public static Phrase validity(ClusterImage image) {
        var set = ServerKeys.valueIn(image, ServerKeys.TRUST_TOKEN_EXPIRY);
        var expiry = set.isEmpty() ? image.capabilities().access().defaultTrustTokenExpiry() : set;
        return expiry.isEmpty()
                ? Phrase.of("access.expiry.never")
                : Phrase.of("access.expiry.after", expiry);
    }

    @Override
    public String key() {
        return "access.issue.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name, scope.title());
    }

    @Override
    public String effectHead() {
        return "access.expiry";
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        name,
                        text("action"),
                        validity,
                        command(),
                        new Issue(name, scope.projects())));
    }

    private String command() {
        if (commands.isLxc() && !commands.remote().isEmpty()) {
            return rawCommands();
        }
        var command = commands.command("config trust add");
        if (commands.isLxc()) {
            command.flag("--name", name);
        } else {
            command.arguments(commands.named(name));
        }
        if (scope.restricted()) {
            command.flag("--restricted").flag("--projects", String.join(",", scope.projects()));
        }
        return command.line();
    }

    /// Returns raw API commands that issue and list the token, since `lxc` 5.0 issues tokens only
    /// on its default remote.
    private String rawCommands() {
        var body =
                new TreeMap<>(
                        Map.of(
                                "type",
                                "client",
                                "token",
                                true,
                                "name",
                                name,
                                "restricted",
                                scope.restricted(),
                                "projects",
                                scope.projects()));
        var post =
                commands.command("query")
                        .flag("-X", "POST")
                        .flag("-d", Json.mapper().writeValueAsString(body))
                        .arguments(commands.named("/1.0/certificates"));
        return post.line() + "\n" + commands.of("config trust list-tokens", "", "");
    }

    private record Issue(String name, List<String> projects) implements Task, Expecting {

        @Override
        public void run(StepContext context) {
            context.server().certificates().createToken(name, projects);
        }

        @Override
        public List<Postcondition> postconditions() {
            var scope = new ClientScope(!projects.isEmpty(), projects);
            return List.of(
                    StoredTrust.token(name, token -> token.name().equals(name))
                            .has(StoredTrust.values(scope)));
        }
    }
}
