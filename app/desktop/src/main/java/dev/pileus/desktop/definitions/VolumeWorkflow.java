package dev.pileus.desktop.definitions;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.ByteSizes;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeChange.Kind;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Form for a volume operation. Depending on the kind it asks for a name, size, member, instance,
/// snapshot or mount path.
final class VolumeWorkflow extends FormWorkflow {
    private static final String NAME = "[^/\\s]+";

    private final Kind kind;
    private final String pool;
    private final StorageVolume volume;
    private final List<String> snapshots;
    private final ClusterImage image;
    private final Consumer<VolumeRequest> finished;
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty size = new SimpleStringProperty("");
    private final StringProperty content = new SimpleStringProperty(StorageVolume.FILESYSTEM);
    private final StringProperty target = new SimpleStringProperty("");
    private final StringProperty path = new SimpleStringProperty("");
    private final StringProperty other = new SimpleStringProperty("");

    /// Creates the form for one operation on a custom volume.
    ///
    /// @param volume the volume to change; for a new one, a placeholder from [VolumeChange#fresh]
    /// @param snapshots the volume's snapshot names, if the operation applies to a snapshot
    /// @param finished receives the request
    VolumeWorkflow(
            Kind kind,
            String pool,
            StorageVolume volume,
            List<String> snapshots,
            ClusterImage image,
            Tasks tasks,
            Consumer<VolumeRequest> finished) {
        super(
                tasks,
                kind.isOfSnapshot()
                        ? Phrase.of("instances.snapshots.choose", volume.name())
                        : Phrase.of(
                                "definitions.volume." + kind.word() + ".title",
                                volume.name(),
                                "",
                                pool),
                Phrase.of(
                        kind.isOfSnapshot()
                                ? "wizard.plan"
                                : "definitions.volume." + kind.word() + ".run"));
        this.kind = kind;
        this.pool = pool;
        this.volume = volume;
        this.snapshots = List.copyOf(snapshots);
        this.image = image;
        this.finished = finished;
        targets().stream().findFirst().ifPresent(target::set);
        path.set("/mnt/" + volume.name());
        size.set(volume.config().getOrDefault("size", ""));
        other.set(pool);
        if (kind == Kind.COPY) {
            name.set(volume.name() + "-copy");
            target.set(image.members().isEmpty() ? "" : volume.location());
        }
        watch(List.of(name, size, target, path, other));
    }

    private List<String> targets() {
        return switch (kind) {
            case ATTACH -> titles(instances());
            case DETACH -> titles(instances().filter(this::hasVolume));
            case REVERT, FORGET -> snapshots;
            default -> image.memberNames().stream().filter(member -> canTake(member)).toList();
        };
    }

    /// Returns whether the volume is attached to an instance. Uses `used_by` if the member is
    /// offline, since Incus then lists its instances without devices.
    private boolean hasVolume(Instance instance) {
        if (isOffline(instance.location())) {
            return volume.usedBy().stream()
                    .flatMap(url -> InstanceKey.ofUrl(url).stream())
                    .anyMatch(InstanceKey.of(instance)::equals);
        }
        return instance.devices().values().stream()
                .anyMatch(device -> VolumeChange.isOf(pool, volume, device));
    }

    private boolean isOffline(String member) {
        return image.member(member).filter(MemberImage::isSilent).isPresent();
    }

    private boolean canTake(String member) {
        boolean stays = member.equals(volume.location());
        return kind == Kind.COPY ? stays || VolumeMove.isPossibleOn(image.server()) : !stays;
    }

    private static List<String> titles(Stream<Instance> instances) {
        return instances.map(instance -> instance.project() + "/" + instance.name()).toList();
    }

    /// Returns the instances to which the volume can be attached.
    private Stream<Instance> instances() {
        return image.instances().stream()
                .filter(instance ->
                        instance.location().equals(volume.location())
                                || volume.location().isEmpty())
                .filter(instance -> volume.hasFiles() || instance.isVirtualMachine())
                .filter(instance ->
                        image.definitions()
                                .home(instance.project(), "features.storage.volumes")
                                .equals(volume.project()));
    }

    @Override
    protected void fill(Form form) {
        if (kind == Kind.CREATE || kind == Kind.SNAPSHOT || kind == Kind.COPY) {
            form.section(Phrase.of("definitions.name"))
                    .text("volume-name", name, Phrase.verbatim(""))
                    .note(
                            () ->
                                    check(
                                            name,
                                            typed -> typed.matches(NAME),
                                            "definitions.pool.name.bad"),
                            name);
        }
        if (kind == Kind.RESIZE
                || (kind == Kind.CREATE && Kind.RESIZE.isPossible(pool, volume, image))) {
            form.section(Phrase.of("definitions.volume.size"))
                    .text("volume-size", size, Phrase.verbatim("10GiB"))
                    .note(() -> check(size, ByteSizes::isValid, "definitions.value.size"), size);
        }
        if (kind == Kind.CREATE && image.capabilities().storage().hasBlockVolumes()) {
            form.section(Phrase.of("definitions.volume.content"))
                    .select(
                            "volume-content",
                            content,
                            List.of(StorageVolume.FILESYSTEM, StorageVolume.BLOCK));
        }
        if (kind == Kind.COPY && image.definitions().pools().size() > 1) {
            form.section(Phrase.of("definitions.pool"))
                    .select("volume-pool", other, image.definitions().poolNames());
        }
        if (kind != Kind.SNAPSHOT && kind != Kind.RESIZE && !targets().isEmpty()) {
            form.section(Phrase.of("definitions.volume." + meant()))
                    .select("volume-target", target, targets());
        }
        if (kind == Kind.MOVE) {
            form.note(Phrase.of("definitions.volume.move.subtitle"));
        }
        if (kind == Kind.ATTACH && targets().isEmpty()) {
            form.note(Phrase.of("definitions.volume.instance.none"));
        }
        if (kind == Kind.DETACH && targets().isEmpty()) {
            form.note(Phrase.of("definitions.volume.detach.none"));
        }
        // Asks for a mount path only for filesystem volumes; block volumes need none.
        if (kind == Kind.ATTACH && volume.hasFiles()) {
            form.section(Phrase.of("definitions.volume.path"))
                    .code("volume-path", path, Phrase.verbatim("/srv/data"))
                    .note(
                            () ->
                                    check(
                                            path,
                                            typed -> typed.startsWith("/"),
                                            "definitions.value.path"),
                            path);
        }
    }

    private static Note check(StringProperty typed, Predicate<String> rule, String key) {
        boolean valid = typed.get().isBlank() || rule.test(typed.get().strip());
        return new Note(Tone.DANGER, valid ? Phrase.verbatim("") : Phrase.of(key));
    }

    /// Returns the message key suffix for the label of the target selector.
    private String meant() {
        return switch (kind) {
            case ATTACH, DETACH -> "instance";
            case REVERT, FORGET -> "which";
            default -> "member";
        };
    }

    @Override
    protected boolean isComplete() {
        return switch (kind) {
            case CREATE ->
                    name.get().strip().matches(NAME)
                            && (size.get().isBlank() || ByteSizes.isValid(size.get().strip()));
            case SNAPSHOT, COPY -> name.get().strip().matches(NAME);
            case RESIZE -> ByteSizes.isValid(size.get().strip());
            case ATTACH -> !target.get().isEmpty() && path.get().strip().startsWith("/");
            default -> !target.get().isEmpty();
        };
    }

    @Override
    protected void finish() {
        var called = name.get().strip();
        var chosen = target.get();
        var subject = KnownVolumes.entity(pool, volume);
        finished.accept(
                switch (kind) {
                    case CREATE ->
                            new VolumeRequest.Create(
                                    new Entity.Volume(pool, volume.project(), called, chosen),
                                    size.get().strip(),
                                    content.get());
                    case ATTACH ->
                            new VolumeRequest.Attach(
                                    subject, VolumeChange.instance(chosen), path.get().strip());
                    case DETACH -> new VolumeRequest.Detach(subject, VolumeChange.instance(chosen));
                    case RESIZE -> new VolumeRequest.Resize(subject, size.get().strip());
                    case SNAPSHOT -> new VolumeRequest.Snapshot(subject, called);
                    case REVERT -> new VolumeRequest.Revert(subject, chosen);
                    case FORGET -> new VolumeRequest.DeleteSnapshot(subject, chosen);
                    case COPY -> new VolumeRequest.Copy(subject, other.get(), called, chosen);
                    case MOVE -> new VolumeRequest.Move(subject, chosen);
                    case DELETE -> new VolumeRequest.Delete(subject);
                });
    }
}
