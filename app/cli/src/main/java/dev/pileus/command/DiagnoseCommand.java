package dev.pileus.command;

import dev.pileus.model.change.StepPlan;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.repair.report.ConsoleLog;
import dev.pileus.model.repair.report.SupportReport;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SubstitutingWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus diagnose`: tells why members are down. It has the exit statuses of `pileus check`.
@Command(
        name = "diagnose",
        description = {
            "Tells why members are down, also if the cluster does not answer. It changes nothing.",
            "It reads the hosts with the saved host access, or with --ssh.",
            "Exits with 0 if all answer, 1 for warnings, 2 if a member is down, and 3 if nothing could be asked."
        },
        exitCodeOnInvalidInput = CheckResult.UNKNOWN,
        exitCodeOnExecutionException = CheckResult.UNKNOWN)
final class DiagnoseCommand extends ConsoleCommand {
    private static final int WARNING = 1;
    private static final int ERROR = 2;

    enum Format {
        TEXT,
        JSON
    }

    @Mixin private final ConnectOptions connect = new ConnectOptions();
    @Mixin private final AccessOptions access = new AccessOptions();

    @Parameters(paramLabel = "MEMBER", arity = "0..1", description = "tell only about this member")
    String member = "";

    @Option(
            names = "--format",
            paramLabel = "text|json",
            description = "the format of the output (text)")
    Format format = Format.TEXT;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "also write a report for a forum post to this file")
    @Nullable Path report;

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        var diagnosis = diagnose(invocation);
        var shown =
                member.isEmpty() || !knowsNames(diagnosis)
                        ? diagnosis.members()
                        : List.of(require(member, diagnosis));
        int status = status(diagnosis, shown);
        switch (format) {
            case TEXT ->
                    new DiagnosisText(invocation)
                            .print(diagnosis, shown, connect.target().orElseThrow().toString());
            case JSON ->
                    SubstitutingWriter.json(invocation.out())
                            .println(
                                    new DiagnosisJson(invocation.messages())
                                            .of(diagnosis, shown, status));
        }
        return report == null || saveReport(invocation, diagnosis, report)
                ? status
                : CheckResult.UNKNOWN;
    }

    /// Returns false after a failure, which goes to standard error only, so that JSON stays valid.
    private boolean saveReport(Invocation invocation, ClusterDiagnosis diagnosis, Path file) {
        var content = new SupportReport(invocation.messages()).diagnosis(diagnosis, member::equals);
        ConsoleLog.newest(invocation.directory()).ifPresent(content::consoleLog);
        try {
            SupportReport.save(content.text(), file);
        } catch (StepPlan.FailedException unsaved) {
            invocation.warn(unsaved.words());
            return false;
        }
        invocation.warn(Phrase.of("report.saved", file.toString()));
        invocation.warn(Phrase.of("report.note"));
        return true;
    }

    private ClusterDiagnosis diagnose(Invocation invocation) throws InterruptedException {
        var progress = new ProgressLine(invocation);
        try (var cluster = connect.openUnanswered(invocation)) {
            var saved = cluster.hosts(invocation).settings();
            var settings =
                    new HostSettings(
                            access.access(saved.access()),
                            access.directory(saved.stateDirectory()),
                            saved.elsewhere(),
                            saved.gate());
            var diagnosis =
                    DiagnosisService.of(cluster.sources(invocation), settings)
                            .diagnose(
                                    member::equals,
                                    partial -> {
                                        if (format == Format.TEXT
                                                && invocation.environment().outIsTerminal()) {
                                            progress.show(DiagnosisText.progress(partial), -1);
                                        }
                                    });
            if (knowsNames(diagnosis)) {
                access.members().forEach(name -> require(name, diagnosis));
            }
            return diagnosis;
        } finally {
            progress.clear();
        }
    }

    private static boolean knowsNames(ClusterDiagnosis diagnosis) {
        return diagnosis.evidence().roster().source() != Roster.Source.ADDRESSES;
    }

    private static MemberDiagnosis require(String name, ClusterDiagnosis diagnosis) {
        return diagnosis
                .member(name)
                .orElseThrow(() ->
                        new CommandFailure(
                                Phrase.of(
                                        "diagnosis.cli.noMember",
                                        name,
                                        EvidenceTexts.names(
                                                diagnosis.evidence().members().stream()))));
    }

    private static int status(ClusterDiagnosis diagnosis, List<MemberDiagnosis> shown) {
        if (diagnosis.isOutOfReach()) {
            return CheckResult.UNKNOWN;
        }
        if (shown.stream().anyMatch(member -> member.isFaulty() || !member.reading().isUp())) {
            return ERROR;
        }
        return shown.stream().allMatch(MemberDiagnosis::isFine) ? 0 : WARNING;
    }

    @Override
    protected int failed(Invocation invocation, CommandFailure failure) {
        invocation.warn(failure.words());
        if (format == Format.JSON) {
            SubstitutingWriter.json(invocation.out())
                    .println(new DiagnosisJson(invocation.messages()).ofFailure(failure.words()));
        }
        return CheckResult.UNKNOWN;
    }
}
