/// Checks and replaces the cluster certificate, which all members present. Start with the plan
/// [CertificateChange], which also pins the new certificate in the saved connections.
@NullMarked
package dev.pileus.model.settings.certificates;

import org.jspecify.annotations.NullMarked;
