package dev.pileus.model.instances.forms.devices;

import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The kinds of device that have a form. Disks are split by their source.
public enum DeviceKind {
    VOLUME("disk", "pool source path", "readonly"),
    NEW_VOLUME("disk", "pool source path", "size"),
    HOST_PATH("disk", "source path", "readonly"),
    ROOT("disk", "pool", "size"),
    NIC("nic", "network", "ipv4.address hwaddr"),
    PROXY("proxy", "listen connect", "nat"),
    GPU("gpu", "", "gputype pci"),
    OTHER("", "type", "");

    private final String type;
    private final String required;
    private final String optional;

    DeviceKind(String type, String required, String optional) {
        this.type = type;
        this.required = required;
        this.optional = optional;
    }

    public static DeviceKind of(Map<String, String> device) {
        return switch (device.getOrDefault("type", "")) {
            case "disk" -> ofDisk(device);
            case "nic" -> device.containsKey("network") ? NIC : OTHER;
            case "proxy" -> PROXY;
            case "gpu" -> GPU;
            default -> OTHER;
        };
    }

    private static DeviceKind ofDisk(Map<String, String> disk) {
        if ("/".equals(disk.get("path"))) {
            return ROOT;
        }
        if (disk.containsKey("pool")) {
            return VOLUME;
        }
        return disk.getOrDefault("source", "").startsWith("/") ? HOST_PATH : OTHER;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Phrase title() {
        return Phrase.of("devices.kind." + id());
    }

    String type() {
        return type;
    }

    Stream<String> requiredKeys() {
        return words(required);
    }

    Stream<String> commonKeys() {
        return words(required + " " + optional);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty());
    }
}
