package dev.pileus.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.cli.base.CommandException;
import java.io.ByteArrayInputStream;

class MemberListFuzzTest {
    @FuzzTest
    void areReadOrRefused(byte[] input) {
        try {
            var list = MemberList.parse(new ByteArrayInputStream(input));
            assertThat(list.members()).allMatch(member -> list.find(member.id()).isPresent());
        } catch (CommandException refusal) {
            assertThat(refusal).message().isNotBlank();
        }
    }
}
