/// Lists, finds and downloads the images of remote servers, over simplestreams or the REST API.
/// Start with [ImageListing], which lists what a server offers, and [OfferedImage], which finds and
/// fetches one image.
@NullMarked
package dev.pileus.client.images;

import org.jspecify.annotations.NullMarked;
