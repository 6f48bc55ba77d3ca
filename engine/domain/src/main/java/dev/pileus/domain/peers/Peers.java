package dev.pileus.domain.peers;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.RemoteMember;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/// Sends messages to the other cluster members. Error responses and unreachable members are
/// reported as [dev.pileus.api.ApiException]. Safe for use by many threads.
public interface Peers {
    /// Returns the other online members in join order, without those that wait for an upgrade.
    List<Member> online();

    /// Returns whether a server responds at the member's address, regardless of its heartbeats.
    boolean answers(RemoteMember member);

    /// Returns whether another member is offline, and does not respond to a direct request either.
    default boolean isDown(Member member) {
        return online().stream().noneMatch(other -> other.id() == member.id()) && !answers(member);
    }

    /// Sends a message and waits for the response.
    <A> A ask(RemoteMember member, Message<A> message);

    /// Sends a message to several members in parallel. A member that hangs delays the result by at
    /// most the message's timeout.
    ///
    /// @return the responses by member id, omitting members that fail or are unreachable
    default <A> Map<Long, A> askAll(
            Collection<? extends RemoteMember> members, Message<A> message) {
        return Parallel.map(members, member -> tryToAsk(member, message)).stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private <A> Optional<Map.Entry<Long, A>> tryToAsk(RemoteMember member, Message<A> message) {
        try {
            return Optional.of(Map.entry(member.id(), ask(member, message)));
        } catch (ApiException e) {
            LoggerFactory.getLogger(Peers.class)
                    .debug("{} does not answer {}: {}", member.name(), message, e.text());
            return Optional.empty();
        } catch (RuntimeException e) {
            // Logs the failure and omits this member's response, so that the responses of the other
            // members are still returned.
            LoggerFactory.getLogger(Peers.class)
                    .warn("Cannot ask {}: {}", member.name(), e.toString());
            return Optional.empty();
        }
    }

    /// Sends a message whose response is a stream.
    ///
    /// @param reader consumes the whole stream
    /// @return false if the member responds with 404
    boolean fetch(RemoteMember member, Message<Message.Content> message, Reader reader);

    /// Sends a stream along with a message.
    ///
    /// @throws IOException when the connection breaks
    <A> A send(RemoteMember member, Message<A> message, InputStream stream)
            throws IOException, InterruptedException;

    /// Consumes a streamed response.
    @FunctionalInterface
    interface Reader {
        void read(InputStream stream) throws IOException;
    }
}
