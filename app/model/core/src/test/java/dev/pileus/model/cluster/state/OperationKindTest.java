package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationKindTest {
    @ParameterizedTest
    @CsvSource({
        "Evacuating cluster member, true, true, false",
        "Restoring cluster member, true, true, false",
        "Unknown work on a cluster member, false, true, false",
        "Restoring snapshot, false, false, false",
        "Showing console, false, false, true",
        "Executing command, false, false, true",
        "'', false, false, false"
    })
    void classifiesByDescription(
            String description, boolean maintenance, boolean onMember, boolean session) {
        assertThat(OperationKind.of(description))
                .returns(maintenance, OperationKind::isMaintenance)
                .returns(onMember, OperationKind::isOnMember)
                .returns(session, OperationKind::isSession);
    }
}
