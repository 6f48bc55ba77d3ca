package dev.pileus.desktop.rolling;

import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostAccess.Host;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.UpdateCommands;
import dev.pileus.model.rolling.plan.HostScript;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The form values that say how the members' hosts are reached (SSH, local or manual) and which
/// commands run on them.
final class HostInputs {
    final ObjectProperty<Way> way;
    final StringProperty destination;

    /// The per-member overrides of the common access method and SSH destination, by member name.
    final ObjectProperty<Map<String, Host>> exceptions;

    final StringProperty stateDirectory = new SimpleStringProperty("");
    final StringProperty bootId = new SimpleStringProperty("");
    final StringProperty otherPackages = new SimpleStringProperty("");
    private final Map<Step, StringProperty> templates = new EnumMap<>(Step.class);

    HostInputs(HostAccess access, HostCommands commands) {
        var usual = access.usual();
        way = new SimpleObjectProperty<>(usual.way());
        destination =
                new SimpleStringProperty(
                        usual.way() == Way.SSH
                                ? usual.destination()
                                : HostAccess.USUAL_DESTINATION);
        exceptions = new SimpleObjectProperty<>(access.exceptions());
        List.of(Step.BACKUP, Step.DOWNLOAD, Step.UPDATE, Step.REBOOT, Step.COMMAND)
                .forEach(step -> templates.put(step, new SimpleStringProperty("")));
        fill(commands);
        template(Step.COMMAND).set(commands.command());
    }

    /// Fills the command fields from `commands`, except for the administrator's custom command.
    void fill(HostCommands commands) {
        stateDirectory.set(commands.stateDirectory());
        bootId.set(commands.bootId());
        template(Step.BACKUP).set(commands.backup());
        template(Step.DOWNLOAD).set(commands.download());
        var update = UpdateCommands.parse(commands.update());
        template(Step.UPDATE).set(update.daemon());
        otherPackages.set(update.otherPackages());
        template(Step.REBOOT).set(commands.reboot());
    }

    /// Clears a preset's upgrade of the other packages when its update command is edited, since the
    /// hosts may use another package manager.
    void dropUpgradeOnEdit(List<HostCommands.Preset> presets) {
        template(Step.UPDATE)
                .addListener((_, before, _) -> {
                    var edited = new UpdateCommands(before, otherPackages.get()).text();
                    if (presets.stream()
                            .anyMatch(preset -> preset.commands().update().equals(edited))) {
                        otherPackages.set("");
                    }
                });
    }

    StringProperty template(Step step) {
        return Objects.requireNonNull(templates.get(step), step::name);
    }

    List<ObservableValue<?>> typed() {
        var all = new ArrayList<ObservableValue<?>>(templates.values());
        all.addAll(List.of(way, destination, exceptions, stateDirectory, bootId, otherPackages));
        return all;
    }

    /// Overrides how one member's host is reached; an empty `host` restores the common setting.
    void except(String member, Optional<Host> host) {
        var all = new HashMap<>(exceptions.get());
        host.ifPresentOrElse(other -> all.put(member, other), () -> all.remove(member));
        exceptions.set(Map.copyOf(all));
    }

    /// Returns whether all SSH destinations and the commands that a job requires are filled in.
    boolean isComplete(Job job) {
        var hosts = new ArrayList<>(exceptions.get().values());
        hosts.add(access().usual());
        return hosts.stream()
                        .noneMatch(host -> host.way() == Way.SSH && host.destination().isEmpty())
                && HostScript.steps(job).stream()
                        .filter(step -> step != Step.BACKUP && step != Step.DOWNLOAD)
                        .noneMatch(step -> text(step).isEmpty());
    }

    HostAccess access() {
        return new HostAccess(host(way.get(), destination.get()), exceptions.get());
    }

    static Host host(Way way, String destination) {
        return way == Way.SSH ? Host.ssh(destination) : new Host(way, "");
    }

    HostCommands commands() {
        return new HostCommands(
                stateDirectory.get().strip(),
                text(Step.BACKUP),
                text(Step.DOWNLOAD),
                new UpdateCommands(text(Step.UPDATE), otherPackages.get().strip()).text(),
                text(Step.REBOOT),
                bootId.get().strip(),
                text(Step.COMMAND));
    }

    private String text(Step step) {
        return template(step).get().strip();
    }
}
