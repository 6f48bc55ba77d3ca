package dev.pileus.cli.init;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.MemberOption;
import dev.pileus.cli.base.Terminal;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `init`: sets a new member up.
@Command(
        name = "init",
        description = "Sets a member up: asks, or does what a preseed says.",
        mixinStandardHelpOptions = true)
public final class InitCommand implements Runnable {
    @Mixin private final Terminal console = new Terminal();
    @Mixin private final MemberOption directory = new MemberOption();
    @ArgGroup private @Nullable Way way;

    /// The mutually exclusive modes; without any of them, the command is interactive.
    static final class Way {
        @Option(names = "--preseed", description = "read YAML from standard input")
        private boolean preseed;

        @Option(names = "--minimal", description = "a pool, and a profile that uses it")
        private boolean minimal;

        @Option(names = "--dump", description = "write what the member is as YAML")
        private boolean dump;
    }

    @Override
    public void run() {
        try (var member = directory.open()) {
            if (way == null) {
                interview(member);
            } else if (way.preseed) {
                var preseed = PreseedFormat.read(System.in);
                JoiningPreseed.of(preseed).map(JoiningPreseed::notice).ifPresent(console::print);
                new PreseedRun(member, preseed).run();
            } else if (way.minimal) {
                new PreseedRun(member, minimal(member)).run();
            } else if (way.dump) {
                console.print(PreseedFormat.write(Dump.of(member)));
            }
        } catch (ClientException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    private void interview(ServerApi member) {
        var dialogue = console.dialogue();
        var preseed = new Interview(dialogue, new ThisHost(member, directory.path())).ask();
        if (dialogue.confirm("Would you like a YAML \"init\" preseed to be printed?", false)) {
            console.print(PreseedFormat.write(preseed));
        }
        new PreseedRun(member, preseed).run();
    }

    /// Returns a preseed that gives the default profile a root disk, and creates a pool only if
    /// none exists.
    private static Preseed minimal(ServerApi member) {
        var pools = member.storagePools().list();
        var pool = pools.isEmpty() ? "default" : pools.getFirst().name();
        var root = Map.of("type", "disk", "path", "/", "pool", pool);
        return Preseed.of(
                Map.of(),
                List.of(),
                pools.isEmpty()
                        ? List.of(new Preseed.PoolSeed(pool, "dir", "", Map.of()))
                        : List.of(),
                List.of(new Preseed.ProfileSeed("default", "", "", Map.of(), Map.of("root", root))),
                List.of(),
                null);
    }
}
