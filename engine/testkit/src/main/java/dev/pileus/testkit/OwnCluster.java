package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Requests a new cluster for a parameter instead of the shared one. It is closed after the test
/// (or after the class, for a parameter of `@BeforeAll`). A test that needs other options calls
/// `IncusCluster.start(ClusterOptions)` itself.
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface OwnCluster {
    /// The members' names; if empty, the cluster is as large as the shared one.
    String[] value() default {};
}
