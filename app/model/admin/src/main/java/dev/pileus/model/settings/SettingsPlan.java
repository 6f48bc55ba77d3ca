package dev.pileus.model.settings;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ClusterKeys;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets and unsets server keys: one request for the cluster-wide keys, and one for each member.
///
/// @param canLockOut whether the change may cut clients off, this console included
public record SettingsPlan(
        List<SettingChange> changes,
        List<Remark> verdicts,
        List<Remark> cautions,
        List<Remark> obstacles,
        boolean canLockOut,
        StockCommands commands)
        implements StepPlan {

    private static final Logger LOG = LoggerFactory.getLogger(SettingsPlan.class);
    private static final int NAMED = 3;

    public SettingsPlan {
        changes = List.copyOf(changes);
        verdicts = List.copyOf(verdicts);
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    /// Plans those of the changes whose new value differs from the old one.
    public static SettingsPlan of(
            ClusterImage image, List<SettingChange> wanted, StockCommands commands) {
        var changes = wanted.stream().filter(change -> !change.changesNothing()).toList();
        var risks = new SettingRisks(image, changes);
        return new SettingsPlan(
                changes,
                risks.verdicts(),
                risks.cautions(),
                SettingObstacles.of(image, changes),
                changes.stream().map(SettingChange::key).anyMatch(KeyCautions::canLockOut),
                commands);
    }

    /// Returns the changes that a run has written, which are not all if it has failed.
    public static List<SettingChange> sent(Outcome outcome) {
        return outcome.states().entrySet().stream()
                .filter(row -> row.getValue().equals(PlanSheet.State.DONE))
                .flatMap(row ->
                        row.getKey() instanceof Step step
                                        && step.task() instanceof SettingsWrite write
                                ? write.changes().stream()
                                : Stream.empty())
                .toList();
    }

    @Override
    public String key() {
        return "settings.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(changes.size(), keys(changes));
    }

    private static Phrase keys(List<SettingChange> some) {
        return Phrase.firstOf(
                some.stream().map(SettingChange::key).distinct().toList(), NAMED, ", ");
    }

    @Override
    public List<Step> steps() {
        return byMember().entrySet().stream()
                .map(scope -> step(scope.getKey(), scope.getValue()))
                .toList();
    }

    private Map<String, List<SettingChange>> byMember() {
        return changes.stream()
                .collect(
                        Collectors.groupingBy(
                                SettingChange::member, TreeMap::new, Collectors.toList()));
    }

    private Step step(String member, List<SettingChange> some) {
        return new Step(
                some.stream().map(SettingChange::key).collect(Collectors.joining(", ")),
                text("action"),
                member.isEmpty() ? Phrase.of("settings.scope.cluster") : Phrase.verbatim(member),
                some.stream().map(this::command).collect(Collectors.joining("\n")),
                new SettingsWrite(member, some));
    }

    /// Returns the stock command; for a secret, one that reads the value from standard input.
    private String command(SettingChange change) {
        var command = commands.command(change.after().isEmpty() ? "config unset" : "config set");
        if (!commands.remote().isEmpty()) {
            command.arguments(commands.named(""));
        }
        var value = SecretValues.isSecret(change.key(), change.after()) ? "-" : change.after();
        return command.arguments(value.isEmpty() ? change.key() : change.key() + "=" + value)
                .flag("--target", change.member())
                .line();
    }

    @Override
    public String effectHead() {
        return "settings.plan.scope";
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        var rows = new ArrayList<PlanSheet.Row>();
        byMember()
                .forEach((member, some) -> {
                    var step = step(member, some);
                    some.forEach(change -> rows.add(row(step, change, messages)));
                });
        return rows;
    }

    private static PlanSheet.Row row(Step step, SettingChange change, Messages messages) {
        var values =
                Phrase.of(
                        "settings.plan.values",
                        SecretValues.shown(change.key(), change.before()),
                        SecretValues.shown(change.key(), change.after()));
        return new PlanSheet.Row(
                step,
                change.key(),
                messages.text(values),
                "",
                messages.text(step.effect()),
                "",
                Tone.OK);
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return canLockOut ? Optional.of(Phrase.of("settings.plan.lockOut")) : Optional.empty();
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, progress);
        return outcome.isDone()
                ? new Outcome(true, outcome.remarks(), outcome.states(), undo(context.server()))
                : outcome;
    }

    /// Returns the undo, based on the values that the server has stored, which may be spelled
    /// differently from those sent. Empty if the server masked an old value, or does not answer.
    private Optional<FollowUp> undo(ServerApi server) {
        if (changes.stream()
                .anyMatch(change -> SecretValues.isMasked(change.key(), change.before()))) {
            return Optional.empty();
        }
        var reverse = new ArrayList<SettingChange>();
        try {
            byMember()
                    .forEach((member, some) -> {
                        var stored = ClusterKeys.read(server, member).server().config();
                        for (var change : some) {
                            var now = stored.getOrDefault(change.key(), "");
                            reverse.add(
                                    new SettingChange(member, change.key(), now, change.before()));
                        }
                    });
        } catch (ClientException unread) {
            LOG.warn("The changed settings could not be read again", unread);
            return Optional.empty();
        }
        return Optional.of(new FollowUp(FollowUp.UNDO, image -> of(image, reverse, commands)));
    }
}
