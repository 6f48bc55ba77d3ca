package dev.pileus.desktop.instances.forms.devices;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.instances.forms.FormEditor;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.instances.forms.devices.DeviceDraft;
import dev.pileus.model.instances.forms.devices.DeviceKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Opens the dialogs of devices, and puts their results into the draft of a form.
public final class DeviceForms {
    private final ClusterContext context;

    /// Adds a disk to its draft once its volume exists; by the volume's pool, project and name.
    private final Map<List<String>, Runnable> awaitingVolume = new HashMap<>();

    public DeviceForms(ClusterContext context) {
        this.context = context;
        context.plans()
                .onSuccess(change -> {
                    if (change instanceof VolumeChange made
                            && made.kind() == VolumeChange.Kind.CREATE) {
                        Optional.ofNullable(
                                        awaitingVolume.remove(
                                                List.of(
                                                        made.pool(),
                                                        made.volume().project(),
                                                        made.volume().name())))
                                .ifPresent(Runnable::run);
                    }
                });
    }

    /// Returns the list of devices for the form of an instance or profile.
    public Content list(FormEditor editor) {
        return (messages, shown) ->
                new DeviceList(editor, messages, (name, device) -> ask(editor, name, device))
                        .open(shown);
    }

    private void ask(FormEditor editor, Optional<String> name, DeviceDraft device) {
        context.<DeviceWorkflow.Result>ask(
                done -> new DeviceWorkflow(context, name, device, done),
                (result, again) -> take(editor, result, again));
    }

    private void take(FormEditor editor, DeviceWorkflow.Result result, Runnable editAgain) {
        var device = result.device();
        Runnable keep = () -> editor.edit(draft -> draft.with(device.change(result.name())));
        if (device.kind() == DeviceKind.NEW_VOLUME) {
            var creation = device.volumeCreation();
            var volume = creation.subject();
            awaitingVolume.put(List.of(volume.pool(), volume.project(), volume.name()), keep);
            context.plans().run(Proposal.of(creation).editedBy(editAgain));
        } else {
            keep.run();
        }
    }
}
