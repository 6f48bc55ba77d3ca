package dev.pileus.desktop.instances.iso;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.iso.IsoRequest;
import dev.pileus.model.instances.iso.IsoUploadPlan;
import dev.pileus.model.instances.iso.IsoVolumes;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// The form for uploading an ISO file.
final class IsoUploadWorkflow extends FormWorkflow {
    private final ClusterImage image;
    private final Consumer<IsoRequest> finished;
    private final StringProperty file = new SimpleStringProperty("");
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty("");
    private final StringProperty pool = new SimpleStringProperty("");
    private final StringProperty member = new SimpleStringProperty("");

    IsoUploadWorkflow(
            Optional<String> chosenPool,
            String within,
            ClusterImage image,
            Tasks tasks,
            Consumer<IsoRequest> finished) {
        super(tasks, Phrase.of("machines.upload.form"), Phrase.of("machines.upload.run"));
        this.image = image;
        this.finished = finished;
        project.set(within);
        chosenPool.or(() -> IsoVolumes.pools(image).stream().findFirst()).ifPresent(pool::set);
        ImportPlan.members(image).stream().findFirst().ifPresent(member::set);
        file.subscribe((before, now) -> {
            if (name.get().equals(IsoUploadPlan.nameFor(before))) {
                name.set(IsoUploadPlan.nameFor(now));
            }
        });
        watch(List.of(file, name, project, pool, member));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("machines.upload.file"))
                .file("iso-file", file, Phrase.verbatim("debian-13-amd64-netinst.iso"))
                .section(Phrase.of("definitions.name"))
                .text("iso-name", name, Phrase.verbatim(""))
                .note(this::obstacle, name, pool, member);
        if (image.definitions().projects().size() > 1) {
            form.section(Phrase.of("definitions.project"))
                    .select("iso-project", project, image.definitions().projectNames());
        }
        form.section(Phrase.of("definitions.pool"))
                .select("iso-pool", pool, IsoVolumes.pools(image))
                .block(form.part().changing("iso-members", () -> members(form), pool).node());
    }

    private Optional<Node> members(Form form) {
        if (!IsoVolumes.needsMember(pool.get(), image)) {
            return Optional.empty();
        }
        return Optional.of(
                form.part()
                        .section(Phrase.of("definitions.volume.member"))
                        .select("iso-member", member, ImportPlan.members(image))
                        .note(Phrase.of("machines.upload.local"))
                        .node());
    }

    private Note obstacle() {
        return IsoUploadPlan.obstacle(volume(), image)
                .filter(_ -> !name.get().isBlank())
                .map(remark -> new Note(remark.tone(), remark.headline()))
                .orElse(Note.NONE);
    }

    private Entity.Volume volume() {
        return new Entity.Volume(
                pool.get(),
                IsoVolumes.home(project.get(), image),
                name.get().strip(),
                IsoVolumes.needsMember(pool.get(), image) ? member.get() : "");
    }

    @Override
    protected boolean isComplete() {
        return TypedPath.parse(file.get()).isPresent()
                && IsoUploadPlan.obstacle(volume(), image).isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(new IsoRequest.Upload(volume(), TypedPath.parse(file.get()).orElseThrow()));
    }
}
