package dev.pileus.command;

import dev.pileus.api.Project;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.OtherCluster;
import dev.pileus.model.transfer.TransferOptions;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.model.transfer.VolumeTransferRequest;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus copy`: copies, refreshes or moves an instance to another cluster, or copies a volume.
@Command(
        name = "copy",
        description = {
            "Copies or moves an instance to another cluster, refreshes its copy there, or copies a volume.",
            "Exits with 0 when done, 1 on failure, 4 if the plan is refused or not confirmed, 5 if the result differs, and 6 if it cannot be read."
        })
final class CopyCommand extends ConsoleCommand {
    @Parameters(
            paramLabel = "INSTANCE",
            description = "the original's name; POOL/NAME with --volume")
    String instance = "";

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "TARGET",
            converter = ConnectOptions.TargetText.class,
            description = "the other cluster, named as for --connect")
    private @Nullable Target to;

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "the original's project (default)")
    String project = Project.DEFAULT;

    @Option(names = "--name", paramLabel = "NAME", description = "another name for the copy")
    String name = "";

    @Option(
            names = "--target-project",
            paramLabel = "PROJECT",
            description = "another project for the copy")
    String targetProject = "";

    @Option(names = "--pool", paramLabel = "POOL", description = "the copy's storage pool")
    String pool = "";

    @Option(names = "--member", paramLabel = "MEMBER", description = "the copy's member")
    String member = "";

    @Option(
            names = "--refresh",
            description = "replace an earlier copy and its volumes, or create them")
    boolean refresh;

    @Option(
            names = "--incremental",
            description = "with --refresh: write only the root disk's changes into the copy itself")
    boolean incremental;

    @Option(
            names = "--move",
            description = "delete the original and its volumes once their files are compared")
    boolean move;

    @Option(names = "--volume", description = "copy the custom volume POOL/NAME")
    boolean volume;

    @Option(
            names = "--source-member",
            paramLabel = "MEMBER",
            description = "the volume's member, if several have that name")
    String sourceMember = "";

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "auto, pull, push, relay or archive (auto)")
    Mode mode = Mode.AUTO;

    @Option(
            names = "--temp-dir",
            paramLabel = "DIRECTORY",
            description = "holds the archive during an export and import")
    Path folder = TransferOptions.defaultFolder();

    @Mixin private final ConsentOptions confirmations = new ConsentOptions();

    @Option(names = "--dry-run", description = "only check and print the plan")
    boolean dryRun;

    @Mixin private final PlanOutput output = new PlanOutput();

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        if (move && refresh) {
            throw new CommandFailure(Phrase.of("transfer.oneKind"), CommandFailure.USAGE);
        }
        if (incremental && !refresh) {
            throw new CommandFailure(
                    Phrase.of("transfer.incremental.needed"), CommandFailure.USAGE);
        }
        if (volume
                ? move
                        || refresh
                        || !instance.matches("[^/]+/[^/]+")
                        || (mode != Mode.AUTO && mode != Mode.ARCHIVE)
                : !sourceMember.isEmpty()) {
            throw new CommandFailure(
                    Phrase.of(volume ? "transfer.volume.usage" : "transfer.volume.needed"),
                    CommandFailure.USAGE);
        }
        try (var cluster = connect.open(invocation)) {
            var image = ClusterReading.fresh(cluster, invocation);
            var request = request(cluster, image, invocation);
            var facts = Planner.read(request, cluster.sources(invocation), image);
            if (output.isGiven()) {
                return output.save(request, facts, cluster, invocation);
            }
            var plan = Planner.plan(request, facts);
            ApplyCommand.review(plan, image, cluster, invocation);
            if (dryRun) {
                return 0;
            }
            var consent = confirmations.obtain(plan, cluster, invocation);
            return ApplyCommand.status(
                    plan, new TerminalRun(invocation, plan).carryOut(cluster, consent));
        }
    }

    private PlanRequest request(
            ConnectedCluster cluster, ClusterImage image, Invocation invocation) {
        ClusterReading.require(image, Part.INSTANCES);
        var key = new InstanceKey(project, volume ? instance.replaceFirst(".*/", "") : instance);
        if (!volume && image.instance(key).isEmpty()) {
            throw new CommandFailure(Phrase.of("plan.missing", key.title()));
        }
        var target = OtherCluster.identify(String.valueOf(to), cluster.sources(invocation));
        var place =
                new ImportTarget(
                        targetProject.isEmpty() ? project : targetProject,
                        name.isEmpty() ? key.name() : name,
                        pool,
                        member);
        if (volume) {
            var original =
                    new Entity.Volume(
                            instance.replaceFirst("/.*", ""), project, key.name(), sourceMember);
            return new VolumeTransferRequest(original, target, place, folder);
        }
        return new TransferRequest(key, target, new TransferOptions(kind(), mode, place, folder));
    }

    private Kind kind() {
        if (refresh) {
            return incremental ? Kind.INCREMENTAL : Kind.REFRESH;
        }
        return move ? Kind.MOVE : Kind.COPY;
    }
}
