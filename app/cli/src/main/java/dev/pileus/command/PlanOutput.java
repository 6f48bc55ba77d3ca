package dev.pileus.command;

import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.planfile.PlanFileException;
import dev.pileus.model.planfile.PlanFormat;
import dev.pileus.model.planfile.PlannedCluster;
import dev.pileus.model.planfile.SavedPlan;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that saves a plan for `pileus apply` instead of running it, as a picocli mixin.
final class PlanOutput {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            order = 100,
            description = "only save the plan in this file; - prints the file instead of the plan")
    private @Nullable Path output;

    boolean isGiven() {
        return output != null;
    }

    /// Returns whether the plan file goes to the standard output, where nothing else may.
    boolean isPiped() {
        return output != null && output.toString().equals("-");
    }

    /// Fails if saving the plan would overwrite a file that the plan needs.
    void protect(Path input) {
        try {
            if (output != null && Files.exists(output) && Files.isSameFile(output, input)) {
                throw new CommandFailure(
                        Phrase.of("command.plan.overwrites", input.toString()),
                        CommandFailure.USAGE);
            }
        } catch (IOException unreadable) {
            throw new CommandFailure(ErrorTexts.of(unreadable));
        }
    }

    /// Prints a request's plan, and saves it if the option is given. Returns the exit status.
    int save(
            PlanRequest request, PlanFacts facts, ConnectedCluster cluster, Invocation invocation) {
        var image = facts.image();
        var plan = Planner.plan(request, facts);
        boolean piped = isPiped();
        if (!piped) {
            PlanText.lines(plan, image, invocation).forEach(invocation::println);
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
        if (output == null) {
            return 0;
        }
        try {
            // Records the certificate, so that the plan can be applied after its replacement.
            var _ = cluster.connection().cluster();
            var identity = PlannedCluster.of(cluster.name(), cluster.connection(), image);
            var file = SavedPlan.of(request, facts, identity, invocation.messages());
            if (piped) {
                invocation.out().print(PlanFormat.asciiText(file));
            } else {
                PlanFormat.save(file, output);
                invocation.println("");
                invocation.println(Phrase.of("command.plan.saved", output.toString()));
            }
            return 0;
        } catch (PlanFileException unsaved) {
            throw new CommandFailure(unsaved.words());
        }
    }
}
