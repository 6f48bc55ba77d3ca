/// Announces and finds waiting servers by mDNS. Announcements are hints, and prove nothing.
@NullMarked
package dev.pileus.cloud.discovery;

import org.jspecify.annotations.NullMarked;
