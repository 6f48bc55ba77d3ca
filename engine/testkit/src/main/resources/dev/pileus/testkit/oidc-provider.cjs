// An OpenID Connect provider on loopback that accepts any user name. See RealProvider.
const [installation, port, lifetime] = process.argv.slice(2);

import(require.resolve('oidc-provider', { paths: [installation] })).then(({ default: Provider }) => {
  const provider = new Provider(`http://127.0.0.1:${port}`, {
    clients: [{
      client_id: 'incus', token_endpoint_auth_method: 'none', redirect_uris: [], response_types: [],
      grant_types: ['urn:ietf:params:oauth:grant-type:device_code', 'refresh_token'],
    }],
    features: {
      deviceFlow: { enabled: true },
      revocation: { enabled: true },
      // Incus verifies access tokens by their signature, so they must be JWTs.
      resourceIndicators: {
        defaultResource: () => 'urn:incus',
        useGrantedResource: () => true,
        getResourceServerInfo: () => ({ scope: '', audience: 'incus', accessTokenFormat: 'jwt', accessTokenTTL: +lifetime }),
      },
    },
  });
  const issued = [];
  provider.on('refresh_token.saved', (token) => issued.push(token));
  provider.use(async (call, next) => {
    if (call.path === '/revoke-all') {
      await Promise.all(issued.splice(0).map((token) => token.destroy()));
      call.status = 204;
      return;
    }
    await next();
    if (call.path === '/device/auth') call.body.interval = 2; // optional, but the incus client fails without it
    if (call.oidc?.params?.grant_type === 'refresh_token') {
      console.log('refresh', call.status);
      // Widens the time in which a second process could reuse the rotated token.
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  });
  provider.listen(+port, '127.0.0.1', () => console.log('listening'));
});

// Ends with the test's JVM.
process.stdin.on('end', () => process.exit()).resume();
