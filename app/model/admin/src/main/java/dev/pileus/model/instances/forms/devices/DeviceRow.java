package dev.pileus.model.instances.forms.devices;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.KeyEffect;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One device of a form's draft.
///
/// @param own the options in the draft; empty if the device is inherited or removed
/// @param stored its own options on the server
public record DeviceRow(
        String name,
        Map<String, String> own,
        Map<String, String> stored,
        Optional<ConfigForm.Inherited> inherited) {
    /// Returns the own, inherited and just removed devices by name.
    public static List<DeviceRow> of(ConfigForm form) {
        var edited = form.draft().edited();
        var stored = form.draft().stored();
        return Stream.of(
                        edited.fields().keySet(),
                        stored.fields().keySet(),
                        form.inherited().keySet())
                .flatMap(Set::stream)
                .filter(field -> field.section() == SharedConfig.Section.DEVICES)
                .distinct()
                .map(field ->
                        new DeviceRow(
                                field.name(),
                                edited.get(field),
                                stored.get(field),
                                Optional.ofNullable(form.inherited().get(field))))
                .sorted(Comparator.comparing(DeviceRow::name))
                .toList();
    }

    public static SharedConfig.Field field(String name) {
        return new SharedConfig.Field(SharedConfig.Section.DEVICES, name);
    }

    /// Returns the options that will apply, or the last ones of a removed device. An own device
    /// replaces an inherited one as a whole.
    public Map<String, String> options() {
        return own.isEmpty() ? inherited.map(ConfigForm.Inherited::value).orElse(stored) : own;
    }

    public boolean isChanged() {
        return !own.equals(stored);
    }

    public boolean isRemoved() {
        return own.isEmpty() && inherited.isEmpty();
    }

    /// Returns when a change of this device takes effect.
    public KeyEffect effect(ConfigForm form) {
        return form.deviceEffect(
                switch (DeviceKind.of(options())) {
                    case VOLUME, NEW_VOLUME, HOST_PATH, NIC, PROXY -> true;
                    case ROOT, GPU, OTHER -> false;
                });
    }

    public boolean isRoot() {
        return DeviceKind.of(options()) == DeviceKind.ROOT;
    }

    /// Returns false for an inherited device, and for the only root disk of an instance.
    public boolean isRemovableFrom(Subject owner) {
        return !own.isEmpty()
                && (!isRoot() || inherited.isPresent() || owner instanceof Entity.Profile);
    }

    public Phrase origin(Subject owner) {
        return inherited
                .map(from ->
                        Phrase.of(
                                own.isEmpty() ? "forms.origin.inherited" : "devices.overrides",
                                from.profile()))
                .orElse(
                        Phrase.of(
                                owner instanceof Entity.Profile
                                        ? "forms.origin.profile"
                                        : "forms.origin.instance"));
    }

    /// Describes a device in one line.
    public static Phrase summary(Map<String, String> device) {
        var kind = DeviceKind.of(device);
        var details =
                switch (kind) {
                    case ROOT -> join(device, " · ", "pool", "size");
                    case VOLUME, NEW_VOLUME ->
                            device.get("pool") + "/" + join(device, " → ", "source", "path");
                    case HOST_PATH -> join(device, " → ", "source", "path");
                    case NIC -> join(device, " · ", "network", "ipv4.address");
                    case PROXY -> join(device, " → ", "listen", "connect");
                    case GPU, OTHER ->
                            join(
                                    device,
                                    " · ",
                                    "gputype",
                                    "nictype",
                                    "parent",
                                    "pci",
                                    "address",
                                    "vendorid",
                                    "source",
                                    "path");
                };
        var title =
                kind == DeviceKind.OTHER
                        ? Phrase.verbatim(device.getOrDefault("type", ""))
                        : kind.title();
        return details.isEmpty()
                ? title
                : new Phrase.Joined(" · ", List.of(title, Phrase.verbatim(details)));
    }

    private static String join(Map<String, String> device, String separator, String... keys) {
        return Stream.of(keys)
                .filter(device::containsKey)
                .map(device::get)
                .collect(Collectors.joining(separator));
    }
}
