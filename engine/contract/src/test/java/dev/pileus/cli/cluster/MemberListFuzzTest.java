package dev.pileus.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.cli.CommandException;
import java.nio.charset.StandardCharsets;

class MemberListFuzzTest {
    @FuzzTest
    void areReadOrRefused(byte[] input) {
        try {
            var list = MemberList.parse(new String(input, StandardCharsets.UTF_8));
            assertThat(list.members()).allMatch(member -> list.find(member.id()).isPresent());
        } catch (CommandException refusal) {
            assertThat(refusal).message().isNotBlank();
        }
    }
}
