package dev.pileus.desktop.resource;

import dev.pileus.api.StoragePool;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.resource.internal.ResourceKinds;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.List;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Shows storage pools.
final class StoragePoolResourceView implements ResourceView<StoragePool> {
    @Override
    public ResourceKind<?, StoragePool, ?> kind() {
        return ResourceKinds.POOL;
    }

    @Override
    public View.Place place() {
        return View.Place.STORAGE;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignD.DATABASE_OUTLINE;
    }

    @Override
    public PlainPage page(StoragePool pool, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(pool.name()),
                States.defined(pool.status()),
                PlainPage.joined(Phrase.verbatim(pool.driver()), States.definition(pool.status())),
                List.of(
                        Fact.of("inspector.group.members", PlainPage.sorted(pool.locations())),
                        UsedByLines.fact(pool.usedBy()),
                        Fact.of("inspector.description", pool.description())));
    }

    @Override
    public String detail(StoragePool pool) {
        return pool.driver();
    }
}
