package dev.pileus.model.hosts;

import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.SSHAgentConnector;
import java.nio.file.Path;
import java.util.Vector;

/// Offers the keys of files first, then those of an agent. Never changes the agent.
record SshKeys(IdentityRepository files, IdentityRepository agent) implements IdentityRepository {
    /// Makes a client offer an agent's keys in addition to the keys that it has.
    static void addAgent(JSch ssh, Path socket) throws AgentProxyException {
        ssh.setIdentityRepository(
                new SshKeys(
                        ssh.getIdentityRepository(),
                        new AgentIdentityRepository(new SSHAgentConnector(socket))));
    }

    @Override
    @SuppressWarnings("JdkObsolete") // the library's interface demands a Vector
    public Vector<Identity> getIdentities() {
        var all = new Vector<>(files.getIdentities());
        all.addAll(agent.getIdentities());
        return all;
    }

    @Override
    public String getName() {
        return "files and agent";
    }

    @Override
    public int getStatus() {
        return RUNNING;
    }

    @Override
    public boolean add(byte[] identity) {
        return files.add(identity);
    }

    @Override
    public boolean remove(byte[] blob) {
        return files.remove(blob);
    }

    @Override
    public void removeAll() {
        files.removeAll();
    }
}
