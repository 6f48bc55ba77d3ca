/// Offers the wizard that replaces the certificate of a cluster. Start with [CertificateWorkflow].
@NullMarked
package dev.pileus.desktop.settings.certificates;

import org.jspecify.annotations.NullMarked;
