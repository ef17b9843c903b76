/** Whether this is the build of the web component. It runs on the pages of other sites, and must leave them alone. */
export const isComponent: boolean = import.meta.env.MODE === 'component'

/** A font of its own would have to be added to the page around the component. */
export const componentFont = 'system-ui, sans-serif'
