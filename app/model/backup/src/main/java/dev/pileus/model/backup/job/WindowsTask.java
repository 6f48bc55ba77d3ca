package dev.pileus.model.backup.job;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A task of the Windows Task Scheduler. It gets the user's own environment variables.
record WindowsTask(String name, Path folder) implements SystemScheduler {
    @Override
    public Map<Path, String> files(JobCommand command, BackupSchedule schedule, ZonedDateTime now) {
        var repetition =
                schedule.day()
                        .map(day ->
                                "<ScheduleByWeek><DaysOfWeek><%s/></DaysOfWeek><WeeksInterval>1</WeeksInterval></ScheduleByWeek>"
                                        .formatted(
                                                day.getDisplayName(TextStyle.FULL, Locale.ENGLISH)))
                        .orElse("<ScheduleByDay><DaysInterval>1</DaysInterval></ScheduleByDay>");
        var task =
                """
                <?xml version="1.0" encoding="UTF-16"?>
                <Task version="1.2" xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task">
                  <Triggers>
                    <CalendarTrigger>
                      <StartBoundary>%sT%s:00</StartBoundary>
                      %s
                    </CalendarTrigger>
                  </Triggers>
                  <Principals>
                    <Principal id="Author"><LogonType>InteractiveToken</LogonType></Principal>
                  </Principals>
                  <Settings>
                    <MultipleInstancesPolicy>IgnoreNew</MultipleInstancesPolicy>
                    <DisallowStartIfOnBatteries>false</DisallowStartIfOnBatteries>
                    <StopIfGoingOnBatteries>false</StopIfGoingOnBatteries>
                    <StartWhenAvailable>true</StartWhenAvailable>
                    <ExecutionTimeLimit>PT0S</ExecutionTimeLimit>
                  </Settings>
                  <Actions Context="Author">
                    <Exec>
                      <Command>%%SystemRoot%%\\System32\\cmd.exe</Command>
                      <Arguments>%s</Arguments>
                    </Exec>
                  </Actions>
                </Task>
                """
                        .formatted(
                                schedule.next(now).toLocalDate(),
                                schedule.time(),
                                repetition,
                                SystemScheduler.xml(arguments(command.words())));
        return Map.of(file(), "\uFEFF" + task.replace("\n", "\r\n"));
    }

    /// Refuses `%NAME%` in the launcher's path, which no quoting keeps the scheduler from
    /// expanding. `/s` strips exactly the outer quotes.
    private static String arguments(List<String> words) {
        var launcher = words.getFirst();
        if (launcher.matches(".*%.*%.*")) {
            throw new FailedException(Phrase.of("backupjob.unquotable", launcher));
        }
        return "/d /v:off /s /c \"\"%s\" %s\""
                .formatted(launcher, String.join(" ", words.subList(1, words.size())));
    }

    @Override
    public Charset encoding() {
        return StandardCharsets.UTF_16LE;
    }

    @Override
    public List<String> enable() {
        return List.of("schtasks /Create /F /TN %s /XML \"%s\"".formatted(name, file()));
    }

    @Override
    public String query() {
        return "powershell -NoProfile -Command \"exit [int]((Get-ScheduledTask %s).State -notin 'Ready','Running')\""
                .formatted(name);
    }

    @Override
    public String trial() {
        return "schtasks /Run /TN " + name;
    }

    @Override
    public List<String> disable() {
        return List.of("schtasks /Delete /F /TN " + name);
    }

    @Override
    public Remark limits() {
        return Remark.neutral("backupjob.limits.windows");
    }

    private Path file() {
        return folder.resolve(name + ".xml");
    }
}
