package dev.pileus.desktop.join;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.join.token.NewCluster;
import dev.pileus.model.members.Replacements;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form values of the join wizard, kept across its pages.
final class JoinInputs {
    final StringProperty name = new SimpleStringProperty("");
    final StringProperty domain = new SimpleStringProperty();
    final Map<String, BooleanProperty> groups = new LinkedHashMap<>();

    /// The new member's values for the member-specific configuration keys, such as a pool's
    /// `source`.
    final Map<MemberConfigKey, StringProperty> config = new LinkedHashMap<>();

    final ObjectProperty<Way> way = new SimpleObjectProperty<>(Way.ANSWER);

    /// The address at which the other members reach the new server.
    final StringProperty address = new SimpleStringProperty("");

    /// How the join is started on the new server.
    enum Way {
        ANSWER,
        PRESEED,

        /// The console starts another server in its local sandbox cluster and makes it join.
        SANDBOX
    }

    /// Creates the form values, with the default group ticked. The member-specific keys begin
    /// empty: LXD 6 sends the answering member's values, whose disk may hold data on another host.
    ///
    /// @param failureDomain the initial value of the failure domain field
    JoinInputs(ClusterImage image, String failureDomain) {
        domain.set(failureDomain);
        image.groups()
                .forEach(group -> {
                    boolean usual = group.name().equals(ExpectedMember.DEFAULT);
                    groups.put(group.name(), new SimpleBooleanProperty(usual));
                });
        image.cluster()
                .memberConfig()
                .forEach(key -> config.put(key, new SimpleStringProperty("")));
    }

    List<Observable> typed() {
        var all = new ArrayList<Observable>(List.of(name, domain, address));
        all.addAll(groups.values());
        all.addAll(config.values());
        return all;
    }

    /// Restores the values of an earlier invitation.
    void fill(JoinPlacement placement) {
        name.set(placement.name());
        place(placement.failureDomain(), placement.groups());
        config.forEach((key, field) ->
                placement.settings().stream()
                        .filter(one -> one.isValueOf(key))
                        .forEach(one -> field.set(one.value())));
    }

    void place(String failureDomain, List<String> chosenGroups) {
        domain.set(failureDomain);
        groups.forEach((group, chosen) -> chosen.set(chosenGroups.contains(group)));
    }

    /// Returns the name entered for the new member, without surrounding whitespace.
    String server() {
        return name.get().strip();
    }

    /// Returns the error if the new member's name is invalid or already taken.
    Optional<Phrase> nameFault(ClusterImage image) {
        var wanted = server();
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        if (!NewCluster.canBeCalled(wanted)) {
            return Optional.of(Phrase.of("join.name.bad"));
        }
        return image.member(wanted)
                .map(taken ->
                        Phrase.of(
                                Replacements.isOffered(image, wanted)
                                        ? "join.name.dead"
                                        : "join.name.taken",
                                taken.name()));
    }

    boolean describeMember() {
        return !server().isEmpty() && !domain.get().isBlank() && !chosenGroups().isEmpty();
    }

    /// Returns whether every key that a server needs to join has a value.
    boolean haveRequiredSettings(ClusterImage image) {
        return memberConfig().stream()
                .noneMatch(key -> key.value().isEmpty() && MemberSettings.isRequired(image, key));
    }

    JoinInvitation.Request invitation() {
        return new JoinInvitation.Request(server(), domain.get().strip(), chosenGroups(), own());
    }

    List<String> chosenGroups() {
        return Form.ticked(groups);
    }

    /// Returns the member-specific keys that have a value.
    List<MemberConfigKey> own() {
        return memberConfig().stream().filter(key -> !key.value().isEmpty()).toList();
    }

    /// Returns all member-specific keys with the entered values, as the join request takes them.
    List<MemberConfigKey> memberConfig() {
        return config.entrySet().stream()
                .map(entry -> {
                    var key = entry.getKey();
                    return new MemberConfigKey(
                            key.entity(),
                            key.name(),
                            key.key(),
                            entry.getValue().get().strip(),
                            key.description());
                })
                .toList();
    }
}
