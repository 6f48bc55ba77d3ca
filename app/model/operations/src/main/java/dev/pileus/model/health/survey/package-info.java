/// Asks the members and Ceph for what the health checks need beyond the image. [HealthSurvey] holds
/// the answers, and [IncrementalSurvey] keeps them recent in a large cluster.
@NullMarked
package dev.pileus.model.health.survey;

import org.jspecify.annotations.NullMarked;
