package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedAnswersTest {
    private final FixedAnswers answers = new FixedAnswers(List.of("abc123"));

    /// `#` stands for a digit that differs between two runs.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /1.0/instances?recursion=1 | [{"name":"a","created_at":"2027-01-0#T10:00:00.12Z"}]
                    /1.0/instances/a/state | {"pid":7,"memory":{"usage":#},"cpu":{"usage":#}}
                    /1.0/images?recursion=1 | [{"size":#}]
                    /1.0/resources?target=m1 | {"cpu":{"total":#}}
                    /1.0/storage-pools/default/resources | {"space":{"used":#}}
                    /1.0/cluster/members/m1/state | {"sysinfo":{"uptime":#},"storage_pools":{"a":{"space":{"used":#}}}}
                    /1.0/certificates?recursion=1 | [{"name":"m1","fingerprint":"#","certificate":"#"}]
                    /1.0/operations?recursion=1 | {"running":[{"id":"#"}]}
                    """)
    void twoRunsGiveTheSameAnswer(String target, String metadata) {
        assertThat(answers.rewrite(target, sync(metadata.replace('#', '1'))))
                .isEqualTo(answers.rewrite(target, sync(metadata.replace('#', '2'))));
    }

    @Test
    void keepsOtherValuesAndRefusals() {
        var profile = sync("{\"name\":\"web\",\"expires_at\":\"0001-01-01T00:00:00Z\"}");
        var refusal = "{\"type\":\"error\",\"error_code\":404}";

        assertThat(answers.rewrite("/1.0/profiles/web", profile)).isEqualTo(profile);
        assertThat(answers.rewrite("/1.0/resources", refusal)).isEqualTo(refusal);
    }

    @Test
    void asksForAnImageByItsRealFingerprint() {
        var shown = answers.rewrite("/1.0/images", sync("[\"/1.0/images/abc123\"]"));
        var url = shown.replaceAll(".*\"(/1.0/images/[0-9a-f]{64})\".*", "$1");

        assertThat(shown).doesNotContain("abc123");
        assertThat(answers.realTarget(url)).isEqualTo("/1.0/images/abc123");
    }

    @Test
    void fixesTheMemoryInTheMetrics() {
        var lines =
"""
incus_memory_MemTotal_bytes{name="queue-1",project="default"} %s
incus_memory_MemFree_bytes{name="queue-1",project="default"} %s
""";

        assertThat(FixedAnswers.metrics(lines.formatted(7, 5)))
                .isEqualTo(lines.formatted(1 << 30, 0));
    }

    private static String sync(String metadata) {
        return "{\"type\":\"sync\",\"metadata\":" + metadata + "}";
    }
}
