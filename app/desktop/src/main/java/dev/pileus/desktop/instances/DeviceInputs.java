package dev.pileus.desktop.instances;

import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/// The form inputs for the devices of a new instance: its profiles, and optionally a storage pool
/// and a network that override them.
final class DeviceInputs {
    private static final String DEFAULT = "default";

    private final ClusterDefinitions definitions;
    private final StringProperty project;
    private final Map<String, BooleanProperty> ticks = new HashMap<>();

    /// The storage pool of the root disk; empty to inherit it from the profiles.
    private final StringProperty pool = new SimpleStringProperty("");

    private final StringProperty network = new SimpleStringProperty("");

    DeviceInputs(ClusterDefinitions definitions, StringProperty project) {
        this.definitions = definitions;
        this.project = project;
        definitions.profiles().forEach(this::tick);
        project.subscribe(_ -> network.set(""));
    }

    /// Returns the observable values of all inputs.
    Stream<ObservableValue<?>> inputs() {
        return Stream.concat(Stream.of(project, pool, network), ticks.values().stream());
    }

    void addTo(Form form) {
        form.section(Phrase.of("instances.profiles"))
                .changing("instance-profiles", () -> Optional.of(draw(form)), project)
                .note(this::rootNote, inputs().toArray(ObservableValue<?>[]::new));
    }

    private Node draw(Form form) {
        var boxes = new LinkedHashMap<String, BooleanProperty>();
        offered().forEach(profile -> boxes.put(profile.name(), tick(profile)));
        var home = definitions.home(project.get(), "features.networks");
        var networks =
                definitions.networks().stream()
                        .filter(one -> one.project().equals(home))
                        .map(Network::name);
        var pools = definitions.poolNames().stream();
        var row =
                new HBox(
                        24,
                        select(form, "pool", pool, pools),
                        select(form, "network", network, networks));
        return form.part().ticks("instance-profile", boxes).add(row).node();
    }

    private static Node select(
            Form form, String kind, StringProperty chosen, Stream<String> names) {
        return form.part()
                .section(Phrase.of("instances.device." + kind))
                .select(
                        "instance-" + kind,
                        chosen,
                        Stream.concat(Stream.of(""), names).toList(),
                        Phrase.of("instances.device.inherited"))
                .node();
    }

    private Note rootNote() {
        boolean missing =
                pool.get().isEmpty() && profiles().isPresent() && inheritedRoot().isEmpty();
        return new Note(
                Tone.CAUTION, missing ? Phrase.of("instances.device.noRoot") : Phrase.verbatim(""));
    }

    private Optional<String> inheritedRoot() {
        return chosen().flatMap(profile -> profile.devices().entrySet().stream())
                .filter(device -> "/".equals(device.getValue().get("path")))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private BooleanProperty tick(Profile profile) {
        return ticks.computeIfAbsent(
                profile.name(), name -> new SimpleBooleanProperty(name.equals(DEFAULT)));
    }

    /// Returns the profiles that the project can use. The default profile comes first, since later
    /// ones override earlier ones.
    private Stream<Profile> offered() {
        var home = definitions.home(project.get(), "features.profiles");
        return definitions.profiles().stream()
                .filter(profile -> profile.project().equals(home))
                .sorted(Comparator.comparing(profile -> !profile.name().equals(DEFAULT)));
    }

    private Stream<Profile> chosen() {
        return offered().filter(profile -> tick(profile).get());
    }

    /// Returns the names of the ticked profiles; empty if the profiles could not be read.
    Optional<List<String>> profiles() {
        return offered().findAny().map(_ -> chosen().map(Profile::name).toList());
    }

    /// Returns the root disk and NIC that override the profiles' devices, for a chosen pool and
    /// network.
    Map<String, Map<String, String>> devices() {
        var devices = new TreeMap<String, Map<String, String>>();
        if (!pool.get().isEmpty()) {
            devices.put(
                    inheritedRoot().orElse("root"),
                    Map.of("type", "disk", "path", "/", "pool", pool.get()));
        }
        if (!network.get().isEmpty()) {
            devices.put("eth0", Map.of("type", "nic", "name", "eth0", "network", network.get()));
        }
        return devices;
    }
}
