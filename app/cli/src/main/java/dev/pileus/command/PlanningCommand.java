package dev.pileus.command;

import dev.pileus.model.internal.wiring.Contexts;
import dev.pileus.model.internal.wiring.Requests;
import dev.pileus.model.planfile.PlanFile;
import dev.pileus.model.planfile.PlanFileException;
import dev.pileus.model.planfile.PlanFormat;
import dev.pileus.model.planfile.PlannedCluster;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The base of the subcommands of `pileus plan`: reads the cluster, prints the plan and saves it.
abstract class PlanningCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            order = 100,
            description = "save the plan in this file; - prints the file instead of the plan")
    @Nullable Path output;

    /// Returns the change request that the command-line arguments describe.
    ///
    /// @throws CommandFailure if they name a member or instance that does not exist
    abstract ChangeRequest request(ConnectedCluster cluster, ClusterImage image);

    @Override
    protected final int run(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var read = ClusterReading.fresh(cluster, invocation);
            var request = request(cluster, read);
            var image = ClusterReading.withServices(cluster, invocation, request, read);
            var context = Contexts.read(request, cluster.sources(invocation), image);
            var plan = Requests.reviewed(request, image, context);
            boolean piped = output != null && output.toString().equals("-");
            if (!piped) {
                PlanText.lines(plan, image, invocation.messages()).forEach(invocation::println);
            }
            if (!plan.obstacles().isEmpty() || plan.isEmpty()) {
                var why =
                        plan.obstacles().isEmpty()
                                ? Phrase.of("command.plan.empty")
                                : Phrase.of(
                                        "command.plan.obstacle",
                                        plan.obstacles().getFirst().headline());
                throw new CommandFailure(why, ApplyCommand.REFUSED);
            }
            if (output != null) {
                var identity = PlannedCluster.of(cluster.name(), cluster.connection(), image);
                var file = PlanFile.of(request, image, context, identity, invocation.messages());
                if (piped) {
                    invocation.out().print(PlanFormat.asciiText(file));
                } else {
                    PlanFormat.save(file, output);
                    invocation.println("");
                    invocation.println(Phrase.of("command.plan.saved", output.toString()));
                }
            }
            return 0;
        } catch (PlanFileException unsaved) {
            throw new CommandFailure(unsaved.words());
        }
    }
}
