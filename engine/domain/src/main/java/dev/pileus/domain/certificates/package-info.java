/// The trust store, and how clients and members are added to it (contract 7): by certificate, token
/// or password.
@NullMarked
package dev.pileus.domain.certificates;

import org.jspecify.annotations.NullMarked;
