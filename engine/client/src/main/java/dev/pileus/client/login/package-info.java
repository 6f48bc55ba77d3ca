/// Implements single sign-on with OpenID Connect. [DeviceFlow] logs in, [LoginFile] stores the
/// tokens, and [LoginSession] keeps them fresh.
@NullMarked
package dev.pileus.client.login;

import org.jspecify.annotations.NullMarked;
