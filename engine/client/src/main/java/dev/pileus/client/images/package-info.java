/// Finds and downloads images on remote servers, over simplestreams or the REST API.
@NullMarked
package dev.pileus.client.images;

import org.jspecify.annotations.NullMarked;
