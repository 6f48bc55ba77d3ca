package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestCheckTest {
    @Test
    void refusesShellCommandsOnIncusOs() {
        var request = RollingRequest.of(RollingRequest.Job.REBOOT, List.of("m1"), Product.INCUS);

        assertThat(RequestCheck.missingShell(request, Product.INCUS, "IncusOS")).isPresent();
        assertThat(RequestCheck.missingShell(request, Product.INCUS, "Debian GNU/Linux")).isEmpty();
    }
}
