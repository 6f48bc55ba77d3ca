package dev.pileus.domain.peers;

import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.RemoteMember;
import java.io.InputStream;
import java.util.List;

/// Reports no members, and throws `IllegalStateException` on any attempt to send.
public final class NoPeers implements Peers {
    @Override
    public List<Member> online() {
        return List.of();
    }

    @Override
    public boolean answers(RemoteMember member) {
        return false;
    }

    @Override
    public <A> A ask(RemoteMember member, Message<A> message) {
        throw unknown(member);
    }

    @Override
    public boolean fetch(RemoteMember member, Message<Message.Content> message, Reader reader) {
        throw unknown(member);
    }

    @Override
    public <A> A send(RemoteMember member, Message<A> message, InputStream stream) {
        throw unknown(member);
    }

    private static IllegalStateException unknown(RemoteMember member) {
        return new IllegalStateException("there is no member " + member.name());
    }
}
