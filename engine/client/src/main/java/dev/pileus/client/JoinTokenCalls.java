package dev.pileus.client;

import dev.pileus.api.JoinToken;
import dev.pileus.api.Operation;
import java.util.List;
import java.util.Map;

/// Tokens with which servers may join the cluster. They live in the memory of the member that
/// issued them, as operations.
public final class JoinTokenCalls {
    private final Calls calls;

    JoinTokenCalls(Calls calls) {
        this.calls = calls;
    }

    /// Issues a token, revoking an older one for the same name.
    ///
    /// @param memberName the name under which the server will join
    public JoinToken create(String memberName) {
        if (memberName.isBlank()) {
            throw new IllegalArgumentException("A member needs a name");
        }
        var request =
                ApiRequest.of("POST", "cluster", "members").body(Map.of("server_name", memberName));
        var answer = calls.send(request);
        return TokenReader.join(answer.as(Operation.class))
                .orElseThrow(() -> answer.failed(new Failure.Unreadable("no token in the answer")));
    }

    /// Lists the join tokens that can still be used.
    public List<JoinToken> list() {
        return among(new OperationCalls(calls).list());
    }

    /// Extracts the join tokens that can still be used from a list of operations.
    public static List<JoinToken> among(List<Operation> operations) {
        return TokenReader.openJoins(operations).stream()
                .flatMap(operation -> TokenReader.join(operation).stream())
                .toList();
    }

    /// Revokes the unused tokens for a member name.
    ///
    /// @return whether there was one
    public boolean revoke(String memberName) {
        var found =
                open().stream()
                        .filter(operation -> operation.text(TokenReader.MEMBER).equals(memberName))
                        .toList();
        found.forEach(operation -> new OperationCalls(calls).cancel(operation.id()));
        return !found.isEmpty();
    }

    private List<Operation> open() {
        return TokenReader.openJoins(new OperationCalls(calls).list());
    }
}
