package dev.pileus.model.settings.access;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The plan that restricts a trusted client to projects, or gives it full access.
///
/// @param locksOut whether this console gives up its own rights, and so cannot undo it
public record ClientRestriction(
        Change change,
        String name,
        boolean locksOut,
        List<Remark> cautions,
        List<Remark> obstacles,
        StockCommands commands)
        implements StepPlan {

    public ClientRestriction {
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    /// Sets a client's restriction to `after`. Fails if the current restriction is neither `before`
    /// nor `after`, since it was then changed elsewhere.
    public record Change(String fingerprint, ClientScope before, ClientScope after)
            implements Task {

        @Override
        public void run(StepContext context) {
            var server = context.server();
            var present = server.certificates().get(fingerprint);
            var conflict = conflict(ClientScope.of(present.value()));
            if (conflict.isPresent()) {
                throw new FailedException(conflict.get().sentences());
            }
            server.certificates()
                    .restrict(fingerprint, after.restricted(), after.projects(), present.etag());
        }

        private Optional<Remark> conflict(ClientScope now) {
            return now.equals(before) || now.equals(after)
                    ? Optional.empty()
                    : Optional.of(AccessTexts.remark(Tone.DANGER, "changed", now.title()));
        }
    }

    private record Restrict(Change change, boolean locksOut) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            change.run(context);
        }

        @Override
        public List<Postcondition> postconditions() {
            var restricted =
                    StoredTrust.entry(change.fingerprint()).has(StoredTrust.values(change.after()));
            return List.of(locksOut ? StoredTrust.orRefused(restricted) : restricted);
        }
    }

    public static ClientRestriction of(ClusterImage image, Change change, StockCommands commands) {
        var client = TrustedClient.find(image, change.fingerprint());
        var obstacles = new ArrayList<>(TrustedClient.obstacles(image, change.fingerprint()));
        obstacles.addAll(change.after().obstacles(image));
        client.flatMap(one -> change.conflict(ClientScope.of(one.entry())))
                .ifPresent(obstacles::add);
        boolean locksOut =
                change.after().restricted() && client.filter(TrustedClient::own).isPresent();
        var cautions = new ArrayList<Remark>();
        if (locksOut) {
            cautions.add(AccessTexts.remark(Tone.DANGER, "ownRestricted"));
        }
        if (client.filter(TrustedClient::readsMetricsOnly).isEmpty()) {
            cautions.addAll(change.after().cautions(image));
            cautions.addAll(ClientRevocation.bypasses(image, change.after().restricted()));
        }
        var name =
                client.map(TrustedClient::name).orElse(TrustedClient.shorten(change.fingerprint()));
        return new ClientRestriction(change, name, locksOut, cautions, obstacles, commands);
    }

    @Override
    public String key() {
        return "access.restrict.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                name,
                change.before().title(),
                change.after().title(),
                TrustedClient.shorten(change.fingerprint()));
    }

    @Override
    public List<Step> steps() {
        return change.before().equals(change.after())
                ? List.of()
                : List.of(
                        new Step(
                                name,
                                text("action"),
                                Phrase.verbatim(""),
                                command(),
                                new Restrict(change, locksOut)));
    }

    /// Returns the equivalent `query` command, since `incus` and `lxc` change a restriction only in
    /// an editor or by a raw request.
    private String command() {
        var body =
                new TreeMap<>(
                        Map.of(
                                "restricted",
                                change.after().restricted(),
                                "projects",
                                change.after().projects()));
        return commands.command("query")
                .flag("-X", "PATCH")
                .flag("-d", Json.mapper().writeValueAsString(body))
                .arguments(commands.named("/1.0/certificates/" + change.fingerprint()))
                .line();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return locksOut ? Optional.of(Phrase.of("access.own.restrict")) : Optional.empty();
    }

    @Override
    public Optional<FollowUp> followUp() {
        var reverse =
                new Change(
                        change.fingerprint(),
                        /* before= */ change.after(),
                        /* after= */ change.before());
        return locksOut
                ? Optional.empty()
                : Optional.of(new FollowUp(FollowUp.UNDO, image -> of(image, reverse, commands)));
    }
}
