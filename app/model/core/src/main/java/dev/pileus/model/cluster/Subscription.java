package dev.pileus.model.cluster;

/// A registration for notifications, which ends when it is closed. Closing twice does nothing. An
/// update that is being delivered while another thread closes may still arrive.
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
