package dev.pileus.desktop.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.desktop.definitions.images.ImageInputs;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.text.Phrase;
import java.util.function.Consumer;

/// The form for choosing the image from which an instance is rebuilt.
final class RebuildWorkflow extends FormWorkflow {
    private final ImageInputs image;
    private final Consumer<InstanceSource> finished;

    /// Creates the form with the instance's own image chosen, if the cluster still has it.
    RebuildWorkflow(
            ClusterContext context,
            ImageCatalogs catalogs,
            Instance instance,
            Consumer<InstanceSource> finished) {
        super(
                context.tasks(),
                Phrase.of("copies.rebuild.form", InstanceKey.of(instance).title()),
                Phrase.of("wizard.plan"));
        this.finished = finished;
        image = new ImageInputs(catalogs, context.image(), ImageInputs.Needs.of(instance));
        new LocalImages(context.image().definitions(), instance.project())
                .named(instance.volatileKey("volatile.base_image"))
                .ifPresent(image::choose);
        watch(image.inputs().toList());
    }

    @Override
    protected void fill(Form form) {
        image.addTo(form);
    }

    @Override
    protected boolean isComplete() {
        return image.isComplete();
    }

    @Override
    protected void finish() {
        finished.accept(image.source());
    }
}
