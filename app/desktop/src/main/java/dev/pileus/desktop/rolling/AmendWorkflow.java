package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;

/// The form that corrects the host access (SSH, local or manual) and the commands of a paused
/// rolling maintenance run.
final class AmendWorkflow extends WizardWorkflow<RollingRequest> {
    private static final Phrase STEP = Phrase.of("rolling.stage.hosts");

    private final RollingContext context;
    private final RollingSession session;
    private final HostInputs hosts;
    private final Runnable close;

    AmendWorkflow(RollingContext context, RollingSession session, RunState run, Runnable close) {
        super(context.tasks(), run.request());
        this.context = context;
        this.session = session;
        this.close = close;
        hosts = new HostInputs(run.request().access(), run.request().commands());
        watch(hosts.typed());
    }

    @Override
    public Phrase title() {
        return Phrase.of("rolling.amend.title");
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(STEP);
    }

    @Override
    protected Phrase step(RollingRequest request) {
        return STEP;
    }

    @Override
    protected Node open(RollingRequest request, Messages messages, Lifetime shown) {
        return new HostsPage(hosts, messages, shown)
                .form(request.job(), context.image().getValue());
    }

    @Override
    protected Optional<Node> openBeside(RollingRequest request, Messages messages, Lifetime shown) {
        var image = context.image().getValue();
        var members =
                request.members().stream()
                        .flatMap(name -> image.member(name).stream())
                        .map(MemberImage::member)
                        .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new HostPreview(hosts, messages, shown).of(request, members));
    }

    @Override
    protected Optional<Phrase> nextTitle(RollingRequest request) {
        return Optional.of(Phrase.of("rolling.amend.do"));
    }

    @Override
    protected boolean isComplete(RollingRequest request) {
        return hosts.isComplete(request.job());
    }

    @Override
    protected boolean canStop(RollingRequest request) {
        return false;
    }

    @Override
    protected void advance(RollingRequest request) {
        var access = hosts.access();
        var commands = hosts.commands();
        await(
                Phrase.of("rolling.wait.amend"),
                () ->
                        session.blocking(runner -> {
                            runner.amend(access, commands);
                            return true;
                        }),
                _ -> close.run());
    }

    @Override
    protected WizardError explain(RollingRequest request, Throwable failure) {
        return RollingWorkflow.error(failure);
    }
}
