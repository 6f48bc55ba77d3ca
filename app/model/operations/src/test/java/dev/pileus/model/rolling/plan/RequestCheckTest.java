package dev.pileus.model.rolling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.UpdateCommands;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestCheckTest {
    @ParameterizedTest
    @EnumSource(names = {"BACKUP", "DOWNLOAD", "UPDATE", "COMMAND", "REBOOT"})
    void showsNoDefaultCommandOnIncusOsEvenByHand(MemberRun.Step step) {
        var request =
                RollingRequest.of(
                                RollingRequest.Job.UPDATE_AND_REBOOT, List.of("m1"), Product.INCUS)
                        .with(HostAccess.BY_HAND);
        var cleared = new HostCommands("", "", "", "", "", "", "");
        var usual = request.template(step);
        var oneLeft =
                switch (step) {
                    case BACKUP -> cleared.withBackup(usual);
                    case DOWNLOAD -> cleared.withDownload(usual);
                    case UPDATE -> cleared.withUpdate(usual);
                    case COMMAND -> cleared.withUpdate(new UpdateCommands("", usual).text());
                    default -> cleared.withReboot(usual);
                };

        assertThat(RequestCheck.missingShell(request.with(oneLeft), Product.INCUS)).isPresent();
        assertThat(RequestCheck.missingShell(request.with(cleared), Product.INCUS)).isEmpty();
    }

    @Test
    void refusesShellCommandsOnIncusOs() {
        var request = RollingRequest.of(RollingRequest.Job.REBOOT, List.of("m1"), Product.INCUS);

        assertThat(RequestCheck.missingShell(request, Product.INCUS)).isPresent();
    }
}
