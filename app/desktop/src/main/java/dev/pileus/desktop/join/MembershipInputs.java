package dev.pileus.desktop.join;

import dev.pileus.desktop.backup.StoreInput;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form values of a checked join or a replacement, kept across the wizard's pages.
final class MembershipInputs {
    final boolean replaces;

    /// The member's name, failure domain, groups and address.
    final JoinInputs member;

    /// How the console reaches the server, or a trust token of it.
    final StringProperty server = new SimpleStringProperty("");

    /// Where a token is redeemed; empty for the addresses that it lists.
    final StringProperty tokenAddress = new SimpleStringProperty("");

    final OwnKeyInputs keys;
    final BooleanProperty usesBackups = new SimpleBooleanProperty();
    final StoreInput store;

    private Optional<BackupLocation> backups = Optional.empty();

    /// The name in a run that has begun, which the cluster may list already.
    private String begun = "";

    private MembershipInputs(
            boolean replaces, ClusterImage image, Path configuration, String failureDomain) {
        this.replaces = replaces;
        member = new JoinInputs(image, failureDomain);
        keys = new OwnKeyInputs(image);
        store = new StoreInput(configuration, StoreInput.Purpose.READ, "");
    }

    static MembershipInputs joining(ClusterImage image, Path configuration, String failureDomain) {
        return new MembershipInputs(false, image, configuration, failureDomain);
    }

    /// Returns the values of a replacement, with the store of the schedule or else of the last
    /// backup.
    static MembershipInputs replacing(ClusterImage image, Path configuration, String name) {
        var inputs = new MembershipInputs(true, image, configuration, "");
        inputs.member.name.set(name);
        var status = BackupStatus.of(image);
        status.flatMap(BackupStatus::setup)
                .map(BackupSetup::folder)
                .or(() ->
                        status.stream()
                                .flatMap(known -> known.runs().stream())
                                .filter(run -> run.result() == RecordedRun.Result.COMPLETE)
                                .map(RecordedRun::folder)
                                .findFirst())
                .ifPresent(folder -> inputs.fill(new BackupLocation(folder, "", "")));
        return inputs;
    }

    /// Returns the values of an unfinished run.
    static MembershipInputs continuing(
            ClusterImage image, Path configuration, MembershipRequest request) {
        var inputs =
                new MembershipInputs(
                        request instanceof MembershipRequest.Replace, image, configuration, "");
        var target = request.target();
        inputs.member.name.set(target.name());
        inputs.member.address.set(target.address());
        inputs.server.set(target.server().connection());
        inputs.keys.fill(target.settings());
        inputs.markBegun();
        switch (request) {
            case MembershipRequest.Replace replace -> replace.from().ifPresent(inputs::fill);
            case MembershipRequest.Join join ->
                    inputs.member.place(join.failureDomain(), join.groups());
        }
        return inputs;
    }

    private void fill(BackupLocation location) {
        backups = Optional.of(location);
        usesBackups.set(true);
        store.set(location.folder());
    }

    /// Sets the store that was opened. An earlier choice within the same store stays.
    void useStore(String location) {
        backups =
                backups.filter(known -> known.folder().equals(location))
                        .or(() -> Optional.of(new BackupLocation(location, "", "")));
    }

    void markBegun() {
        begun = name();
    }

    List<Observable> typed() {
        var all = new ArrayList<Observable>(List.of(server, tokenAddress, usesBackups));
        all.addAll(member.typed());
        all.addAll(keys.typed());
        all.addAll(store.inputs());
        return all;
    }

    String name() {
        return member.server();
    }

    /// Returns the pasted trust token; empty if the server is named in another way.
    String token() {
        var text = server.get().strip();
        return Connector.connection(text).isPresent() ? text : "";
    }

    String connection() {
        return (token().isEmpty() ? server : tokenAddress).get().strip();
    }

    Optional<Phrase> nameFault(ClusterImage image) {
        return member.nameFault(image).filter(_ -> !name().equals(begun));
    }

    boolean describeServer(ClusterImage image) {
        boolean described =
                replaces
                        ? !usesBackups.get() || store.isComplete()
                        : member.describeMember() && nameFault(image).isEmpty();
        return described && !server.get().isBlank();
    }

    MembershipRequest request(JoiningServer identified) {
        return request(
                new JoinTarget(name(), identified, member.address.get().strip(), keys.chosen()));
    }

    private MembershipRequest request(JoinTarget target) {
        return replaces
                ? new MembershipRequest.Replace(target, backups.filter(_ -> usesBackups.get()))
                : new MembershipRequest.Join(
                        target, member.domain.get().strip(), member.chosenGroups());
    }

    /// Returns the request without an address and settings, whose plan tells their defaults.
    MembershipRequest requestOfDefaults(JoiningServer identified) {
        return request(new JoinTarget(name(), identified, "", Map.of()));
    }
}
