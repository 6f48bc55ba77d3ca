package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.model.archives.twins.AutostartHold;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The instance that the target is asked to hold, and its comparison with what it holds.
record WantedCopy(TransferSurvey survey) {
    private static final Pattern OF_DISK = Pattern.compile("volatile\\.(base_image|apply_nvram)");

    /// What a move keeps besides. The other volatile keys describe the host, and a server refuses
    /// those that it does not know.
    private static final Pattern OF_IDENTITY =
            Pattern.compile(
                    "volatile\\.(apply_template|cloud-init\\.instance-id|uuid|bus\\.mode"
                            + "|.+\\.(hwaddr|name|bus))");

    /// Returns the request for the copy. LXD 6.8 and later apply that of an incremental refresh as
    /// an update, so it has the earlier copy's volatile keys, and its marker in case the refresh is
    /// interrupted.
    NewInstance definition() {
        var applies = survey.target().image().capabilities().instances().updatesOnRefresh();
        var earlier = survey.overwritten().filter(_ -> applies).map(InstanceReading::instance);
        var original = survey.instance();
        return new NewInstance(
                survey.place().name(),
                original.type(),
                original.architecture(),
                InstanceSource.NONE,
                earlier.map(this::configOver).orElseGet(this::config),
                devices(),
                original.profiles(),
                original.ephemeral(),
                false,
                original.description(),
                false);
    }

    /// Returns the update that gives a copy its configuration and its marks, once it has its files.
    /// The copy keeps its own volatile keys.
    InstanceUpdate update(Instance copy, Instant lastStart, CopyRecord files) {
        var wanted = definition();
        var config = configOver(copy);
        config.put(CopyRecord.KEY, files.text());
        config.put(CopyMarker.KEY, CopyMarker.value(survey.instance(), copy, lastStart));
        return new InstanceUpdate(
                wanted.architecture(),
                config,
                wanted.devices(),
                wanted.ephemeral(),
                survey.instance().profiles(),
                false,
                wanted.description(),
                "");
    }

    private Map<String, String> configOver(Instance copy) {
        var config = new TreeMap<>(copy.config());
        config.keySet().removeIf(key -> !isVolatile(key) && !key.equals(CopyMarker.KEY));
        config.putAll(config());
        return config;
    }

    private Map<String, String> config() {
        var config = new TreeMap<>(survey.rewrite().config(survey.instance()));
        config.keySet()
                .removeIf(key ->
                        isVolatile(key)
                                && !OF_DISK.matcher(key).matches()
                                && !(survey.moves() && OF_IDENTITY.matcher(key).matches()));
        config.remove(CopyMarker.KEY);
        config.remove(CopyRecord.KEY);
        return survey.holdsCopy() ? AutostartHold.held(config) : AutostartHold.released(config);
    }

    /// Adds a root disk unless the instance has its own, or the target's profiles name the pool.
    private Map<String, Map<String, String>> devices() {
        var place = survey.place();
        var devices = new TreeMap<>(survey.rewrite().devices(survey.instance().devices()));
        var inherited = survey.target().rootDisk(place.project(), survey.instance().profiles());
        if (InstanceReading.rootDisk(devices).isEmpty()
                && inherited
                        .filter(root -> place.pool().equals(root.getValue().get("pool")))
                        .isEmpty()) {
            InstanceReading.rootDisk(survey.rewrite().devices(survey.instance().expandedDevices()))
                    .ifPresent(
                            root -> devices.put(inherited.orElse(root).getKey(), root.getValue()));
        }
        return devices;
    }

    /// Names the fields, keys and devices that the copy lacks or has with other values.
    List<String> differences(InstanceReading copy) {
        var original = survey.instance();
        var found = copy.instance();
        var equal = new TreeMap<String, Boolean>();
        equal.put("type", found.type().equals(original.type()));
        equal.put("architecture", found.architecture().equals(original.architecture()));
        equal.put("profiles", found.profiles().equals(original.profiles()));
        equal.put("pool", copy.pool().equals(survey.place().pool()));
        config().forEach((key, value) -> {
            if (!isVolatile(key) || key.endsWith(".hwaddr")) {
                equal.put(key, value.equals(found.config().getOrDefault(key, "")));
            }
        });
        survey.rewrite()
                .devices(original.devices())
                .forEach((name, device) ->
                        equal.put("devices/" + name, device.equals(found.devices().get(name))));
        equal.values().removeIf(same -> same);
        return List.copyOf(equal.keySet());
    }

    private static boolean isVolatile(String key) {
        return key.startsWith("volatile.");
    }
}
