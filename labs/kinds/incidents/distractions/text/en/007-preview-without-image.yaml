change: A preview of the API was started in the namespace `<<preview>>` before its image was pushed. The pull fails, but customers never use a preview.
