package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.util.List;

/// Administers the Ceph cluster that this computer is a client of.

public final class CephCommands implements CephAdmin {
    public CephCommands(Programs programs) {}

    @Override
    public CephSetup.CephAccess access() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CephStatus status() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void ensurePools(boolean cephfs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Notice> obstaclesToStop(List<String> members) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setNoout(String member, boolean noout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Notice> checkRemoval(String member) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int drain(String member) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void cancelDrain(String member) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void purge(String member) {
        throw new UnsupportedOperationException();
    }
}
