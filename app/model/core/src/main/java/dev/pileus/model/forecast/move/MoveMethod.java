package dev.pileus.model.forecast.move;

/// How the disk of an instance, or a local volume, reaches another member.
public enum MoveMethod {
    /// The instance keeps running.
    LIVE,
    /// The disk is on shared storage, so that nothing is copied.
    HANDOVER,
    /// The disk is copied while the instance runs, and only its last changes after the stop.
    COPY_FIRST,
    /// The server copies the whole disk after the stop.
    STOP_FIRST,
    /// The disk is exported and imported after the stop, since the server's copy would change its
    /// files. This shows only when the move begins.
    ARCHIVE;

    /// Why a disk is not copied first by the console.
    public enum Why {
        /// There is no reason to name.
        NONE,
        /// The server copies first by itself.
        SERVER,
        /// `cluster.evacuate` or the evacuation's mode is `migrate`.
        SETTING,
        /// The pool refreshes with rsync, which pauses the instance and can miss a change.
        DRIVER,
        /// The project is restricted or has limits.
        PROJECT,
        /// Rights may be granted on the instance's record, which a copy does not share.
        RIGHTS,
        /// The instance and its copy would share their port on an OVN network.
        OVN,
        /// The instance has a volume that would be deleted with the original.
        DEPENDENT,
        /// The placement scriptlet would take the copy for a new instance.
        SCRIPTLET
    }

    /// What becomes of hard links and ACLs, if a disk has any.
    public enum LinksAndAcls {
        /// The server's copy keeps them.
        KEPT,
        /// The disk goes as an archive.
        ARCHIVED,
        /// Nothing would keep them, so the move is refused.
        REFUSED,
        /// Nothing would keep them, and the user has set `migrate`.
        LOST
    }
}
