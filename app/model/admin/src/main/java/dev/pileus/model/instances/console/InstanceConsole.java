package dev.pileus.model.instances.console;

import dev.pileus.api.Instance;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ConsoleCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.client.TerminalSession;
import dev.pileus.client.VgaSession;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.instances.spice.SpiceTransport;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/// Opens the consoles of one instance. The methods that reach the server block.
public record InstanceConsole(ServerApi server, InstanceKey instance) {
    /// How long a server may take to notice that the previous session has disconnected.
    private static final Duration RELEASE = Duration.ofSeconds(2);

    /// What to do if the console is in use.
    public enum IfInUse {
        /// Retries briefly, as this client may just have closed a session of its own, then fails.
        WAIT,
        TAKE_OVER
    }

    /// Returns why no console of an instance can be opened or seen.
    public static Optional<Phrase> obstacle(InstanceKey instance, ClusterImage image) {
        var found = image.instance(instance);
        var silent =
                found.flatMap(one -> image.member(one.location())).filter(MemberImage::isSilent);
        return Right.CONSOLE
                .refusal(new Entity.Instance(instance.project(), instance.name()), image)
                .map(Remark::headline)
                .or(() -> silent.map(member -> Phrase.of("machines.silent", member.name())))
                .or(() ->
                        found.filter(Instance::isRunning).isPresent()
                                ? Optional.empty()
                                : Optional.of(
                                        Phrase.of("machines.console.stopped", instance.title())));
    }

    /// Returns whether a failure means that another session has the console.
    public static boolean isInUse(Throwable failure) {
        return failure instanceof ClientException refusal && ConsoleCalls.isInUse(refusal);
    }

    public TerminalSession text(IfInUse policy) {
        return attach(policy, calls()::text);
    }

    public VgaSession vga(IfInUse policy) {
        return attach(policy, calls()::vga);
    }

    public byte[] screenshot() {
        return calls().screenshot();
    }

    /// Adapts a session for a viewer.
    public static SpiceTransport transport(VgaSession session) {
        return () -> {
            try {
                var channel = session.open();
                return new SpiceTransport.Stream(
                        channel.input(), new BufferedOutputStream(channel.output()), channel);
            } catch (ClientException refusal) {
                throw new IOException(refusal.reason(), refusal);
            }
        };
    }

    private ConsoleCalls calls() {
        return server.instances().console(instance.project(), instance.name());
    }

    private static <T> T attach(IfInUse policy, Function<Boolean, T> open) {
        var opened = new ArrayList<T>();
        Retry.every(Duration.ofMillis(200))
                .within(RELEASE)
                .run(
                        () -> opened.add(open.apply(policy == IfInUse.TAKE_OVER)),
                        ClientException.class,
                        failure -> policy == IfInUse.WAIT && isInUse(failure));
        return opened.getFirst();
    }
}
