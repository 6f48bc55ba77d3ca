package dev.pileus.cloud;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares the name under which another host calls a method, such as
/// `HostSetup.claimDisk(String,DiskChoice)`. The hosts may run different releases, so it stays when
/// Java names change.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RemoteName {
    String value();
}
