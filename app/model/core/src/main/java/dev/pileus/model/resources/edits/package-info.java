/// Plans the creation, edit and deletion of resources, and converts the configuration of server
/// objects to and from editable YAML. Start with [ResourceRequest] and [ConfigChange], and then
/// read [SharedEdit], which finds what an edit does to instances.
@NullMarked
package dev.pileus.model.resources.edits;

import org.jspecify.annotations.NullMarked;
