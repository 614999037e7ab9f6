stages: { token: authentication, anna: authorization, bad: validation, quota: admission, stale: storage }
gates: [ authentication, authorization, mutating, schema, validating, storage ]
