package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.client.ClientException;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts a verified [IncomingCopy] and its volumes in the place of the former ones, by renaming. Our
/// engine renames no attached volume, so both instances are without theirs meanwhile. Methods
/// block.
final class CopySwap {
    private static final Logger LOG = LoggerFactory.getLogger(CopySwap.class);
    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final int LONGEST_NAME = 63;
    private static final String MAC_SUFFIX = ".hwaddr";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// The keys that a rename changes, so that the guest would set itself up again.
    private static final List<String> RESET_BY_RENAME =
            List.of("volatile.cloud-init.instance-id", "volatile.apply_template");

    private final TransferSurvey survey;
    private final StepContext target;
    private final IncomingCopy incoming;
    private final InstanceKey home;
    private final String suffix;

    /// What takes back each completed change, the last one first.
    private final Deque<Runnable> undo = new ArrayDeque<>();

    private boolean settingAside;

    /// Prepares the swap.
    ///
    /// @param target must not be cancellable
    CopySwap(TransferSurvey survey, StepContext target, IncomingCopy incoming, Instant begun) {
        this.survey = survey;
        this.target = target;
        this.incoming = incoming;
        home = survey.options().copy();
        suffix = "-replaced-" + STAMP.format(begun);
    }

    /// Returns what lets an instance wait beside another, and be deleted: no autostart, protection,
    /// volume or fixed address.
    static InstanceOverrides parking(
            Map<String, String> config, Map<String, Map<String, String>> expandedDevices) {
        var keys = AutostartHold.held(config);
        keys.keySet().retainAll(AutostartHold.KEYS);
        keys.put("security.protection.delete", "false");
        return new InstanceOverrides(keys, TwinDevices.overrides(expandedDevices))
                .turningOff(DeviceFilters.names(expandedDevices, DeviceFilters::isVolume));
    }

    /// Returns the name under which the former instance, or one of its volumes, is set aside.
    String asideName(String name) {
        return name.substring(0, Math.min(name.length(), LONGEST_NAME - suffix.length())) + suffix;
    }

    InstanceKey aside() {
        return new InstanceKey(home.project(), asideName(home.name()));
    }

    /// Swaps the instances and volumes. After a failure, the caller must [#undo] it.
    void run() {
        var arrived = InstanceReading.read(target.server(), incoming.key()).instance();
        survey.former().ifPresent(this::setAside);
        incoming.unmarkVolumes();
        for (var volume : survey.volumes()) {
            rename(incoming.place(volume).volume(), volume.place().name());
        }
        rename(incoming.key(), home);
        var wanted = new WantedCopy(survey);
        change(home, now -> wanted.update(now, now.lastUsedAt(), incoming.record()));
        var differences = wanted.differences(InstanceReading.read(target.server(), home));
        if (!differences.isEmpty()) {
            throw new FailedException(
                    Phrase.of("transfer.differs", String.join(", ", differences)));
        }
        undo.clear();
        keepIdentity(arrived);
    }

    private void setAside(FormerCopy former) {
        former.requireAsPlanned(target.server(), survey.copyTitle());
        settingAside = true;
        rename(home, aside());
        var planned = former.instance();
        // Runs last in an undo, when the instance has its name again.
        undo.addLast(() -> restoreKeys(planned, planned));
        change(aside(), CopySwap::parked);
        former.volumes()
                .forEach(volume -> rename(volume.entity(), asideName(volume.volume().name())));
    }

    private static InstanceUpdate parked(Instance former) {
        var parking = parking(former.config(), former.expandedDevices());
        var config = parking.applyToConfig(former.config());
        config.keySet().removeIf(CopySwap::isMacAddress);
        return former.writable()
                .withConfig(config)
                .withDevices(parking.applyToDevices(former.devices()));
    }

    private static boolean isMacAddress(String key) {
        return key.startsWith("volatile.") && key.endsWith(MAC_SUFFIX);
    }

    /// Gives the copy the UUID and MAC addresses of the former one, and what its rename has reset.
    private void keepIdentity(Instance arrived) {
        try {
            restoreKeys(survey.former().map(FormerCopy::instance).orElse(arrived), arrived);
        } catch (ClientException | FailedException refused) {
            target.readBack()
                    .note(
                            Phrase.of(
                                    "transfer.swap.identity",
                                    survey.copyTitle(),
                                    ErrorTexts.of(refused)));
        }
    }

    /// Sets the volatile keys of the instance in place, as far as its project allows that.
    ///
    /// @param identity supplies the UUID and the MAC addresses
    /// @param unrenamed supplies the keys that a rename resets
    private void restoreKeys(Instance identity, Instance unrenamed) {
        var keys = new TreeMap<>(identity.config());
        keys.keySet().removeIf(key -> !isMacAddress(key) && !key.equals(Twins.UUID_KEY));
        RESET_BY_RENAME.forEach(key -> keys.put(key, unrenamed.config().getOrDefault(key, "")));
        if (survey.targetRules().dropsVolatileKeys(survey.lowLevelKey())) {
            keys.keySet().removeIf(key -> !isMacAddress(key));
        }
        var overrides = new InstanceOverrides(keys, Map.of());
        update(home, now -> now.writable().withConfig(overrides.applyToConfig(now.config())));
    }

    /// Takes back what a failed swap has changed, and returns whether all is as before.
    boolean undo() {
        try {
            while (!undo.isEmpty()) {
                undo.pop().run();
            }
            // A rename whose answer was lost may have taken effect without an entry.
            return !settingAside || InstanceReading.find(target.server(), aside()).isEmpty();
        } catch (ClientException | FailedException failure) {
            LOG.warn("Cannot take back the replacement of {}", survey.copyTitle(), failure);
            return false;
        }
    }

    void deleteFormer(FormerCopy former) {
        delete(target, aside());
        for (var volume : former.volumes()) {
            var aside =
                    VolumeReading.read(
                            target.server(),
                            renamed(volume.entity(), asideName(volume.volume().name())));
            target.server().volumes().delete(aside.pool(), aside.volume());
        }
    }

    /// Gives the former instance its volumes back, under their new names, and a UUID of its own.
    void keepFormer(FormerCopy former) {
        var attached = new TreeMap<>(former.instance().expandedDevices());
        attached.values().removeIf(device -> !DeviceFilters.isVolume(device));
        attached.replaceAll((_, disk) -> followingRename(disk, former));
        var overrides = new InstanceOverrides(Map.of(Twins.UUID_KEY, ""), attached);
        update(
                aside(),
                now ->
                        now.writable()
                                .withConfig(overrides.applyToConfig(now.config()))
                                .withDevices(overrides.applyToDevices(now.devices())));
    }

    private Map<String, String> followingRename(Map<String, String> disk, FormerCopy former) {
        var volume = VolumeReading.name(disk);
        var title = disk.get("pool") + "/" + volume;
        var keys = new TreeMap<>(disk);
        if (former.volumes().stream().map(VolumeReading::title).anyMatch(title::equals)) {
            keys.computeIfPresent(
                    "source", (_, path) -> asideName(volume) + path.substring(volume.length()));
        }
        return keys;
    }

    static void delete(StepContext context, InstanceKey key) {
        context.finish(context.server().instances().delete(key.project(), key.name()), TIMEOUT);
    }

    private void rename(InstanceKey from, InstanceKey to) {
        ReplacedInstance.rename(target, from, to);
        undo.push(() -> ReplacedInstance.rename(target, to, from));
    }

    private void rename(Entity.Volume volume, String name) {
        var calls = target.server().volumes();
        calls.rename(volume.project(), volume.pool(), volume.location(), volume.name(), name);
        undo.push(() ->
                calls.rename(
                        volume.project(), volume.pool(), volume.location(), name, volume.name()));
    }

    private static Entity.Volume renamed(Entity.Volume volume, String name) {
        return new Entity.Volume(volume.pool(), volume.project(), name, volume.location());
    }

    private void change(InstanceKey key, Function<Instance, InstanceUpdate> change) {
        var before = update(key, change);
        undo.push(() -> update(key, _ -> before.writable()));
    }

    /// Updates an instance, and returns it as it was.
    private Instance update(InstanceKey key, Function<Instance, InstanceUpdate> change) {
        var calls = target.server().instances();
        var now = calls.get(key.project(), key.name());
        target.finish(
                calls.update(key.project(), key.name(), change.apply(now.value()), now.etag()),
                TIMEOUT);
        return now.value();
    }
}
