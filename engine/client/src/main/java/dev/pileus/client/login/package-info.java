/// Single sign-on with OpenID Connect: the device flow, the token store and refreshing.
@NullMarked
package dev.pileus.client.login;

import org.jspecify.annotations.NullMarked;
